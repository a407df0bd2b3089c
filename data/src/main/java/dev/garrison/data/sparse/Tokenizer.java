package dev.garrison.data.sparse;

import java.text.Normalizer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Splits a text into words without a dictionary. Stored models depend on these tokens. */
public final class Tokenizer {
  private static final int MIN_PROSE_WORDS = 3;

  /** The characters that count as one word, where a script has no spaces. */
  private static final int UNSPACED_WORD_LENGTH = 2;

  private static final int ZERO_WIDTH_SPACE = 0x200B;
  private static final int GRAPHEME_JOINER = 0x034F;

  /** The keycap, and the emoji that Unicode counts as punctuation or as mathematical signs. */
  private static final String OTHER_EMOJI =
      "\u20E3\u2194\u25FB\u25FC\u25FD\u25FE\u2934\u2935\u3030\u303D";

  private enum CharType {
    SEPARATOR(0),
    LETTER(0),
    SYMBOL(1),
    /** Chinese, Japanese and Korean. */
    SYLLABLE(2),
    /** Thai, Lao, Burmese and Khmer. */
    UNSPACED_LETTER(3);

    /** A run of these characters gives all its n-grams up to this length. */
    private final int maxGram;

    CharType(int maxGram) {
      this.maxGram = maxGram;
    }
  }

  private Tokenizer() {}

  /** Passes each token to a consumer, case-folded and in Unicode's form NFKC. */
  static void split(String text, int revision, Consumer<String> tokens) {
    if (revision == 1) {
      IntStream points = Normalizer.normalize(text, Normalizer.Form.NFKC).codePoints();
      split(points.map(Tokenizer::foldCase).toArray(), Tokenizer::typeOf, tokens);
      return;
    }
    StringBuilder visible = new StringBuilder(text.length());
    text.codePoints().filter(point -> !isInvisible(point)).forEach(visible::appendCodePoint);
    int[] points =
        Unicode13.normalize(visible.toString(), Normalizer.Form.NFKC)
            .codePoints()
            .map(point -> Unicode13.has(point) ? foldCase(point) : point)
            .toArray();
    split(points, Tokenizer::typeInRevision2, tokens);
  }

  private static void split(int[] points, IntFunction<CharType> types, Consumer<String> tokens) {
    int start = 0;
    while (start < points.length) {
      CharType type = types.apply(points[start]);
      int end = start + 1;
      while (end < points.length && types.apply(points[end]) == type) {
        end++;
      }
      if (type == CharType.LETTER) {
        tokens.accept(new String(points, start, end - start));
      }
      for (int length = 1; length <= type.maxGram; length++) {
        for (int at = start; at + length <= end; at++) {
          tokens.accept(new String(points, at, length));
        }
      }
      start = end;
    }
  }

  /** Returns whether a cell has at least three words, unlike a code, a link or most names. */
  public static boolean isProse(String cell) {
    int words = 0;
    int unspaced = 0;
    boolean inWord = false;
    for (int at = 0; at < cell.length(); at = cell.offsetByCodePoints(at, 1)) {
      int point = cell.codePointAt(at);
      if (Character.isWhitespace(point) || Character.isSpaceChar(point)) {
        inWord = false;
      } else if (typeOf(point).maxGram > 1) {
        unspaced++;
      } else if (!inWord && Character.isLetter(point)) {
        inWord = true;
        words++;
      }
      if (words + unspaced / UNSPACED_WORD_LENGTH >= MIN_PROSE_WORDS) {
        return true;
      }
    }
    return false;
  }

  /** Goes through upper case, so that a word in capitals equals one with a final sigma. */
  private static int foldCase(int point) {
    return Character.toLowerCase(Character.toUpperCase(point));
  }

  /** Returns whether a character only affects how a word is drawn, like a soft hyphen. */
  private static boolean isInvisible(int point) {
    boolean isFormat = Unicode13.has(point) && Character.getType(point) == Character.FORMAT;
    boolean selectsGlyph =
        in(point, 0x180B, 0x180D) || in(point, 0xFE00, 0xFE0D) || in(point, 0xE0100, 0xE01EF);
    return (isFormat && point != ZERO_WIDTH_SPACE) || selectsGlyph || point == GRAPHEME_JOINER;
  }

  private static CharType typeInRevision2(int point) {
    int category = Unicode13.has(point) ? Character.getType(point) : Character.UNASSIGNED;
    boolean isSymbol = category == Character.OTHER_SYMBOL || OTHER_EMOJI.indexOf(point) >= 0;
    return isSymbol ? CharType.SYMBOL : typeOf(point, category);
  }

  private static CharType typeOf(int point) {
    return typeOf(point, Character.getType(point));
  }

  /** Tries blocks first, since Unicode keeps adding emoji and ideographs to them. */
  private static CharType typeOf(int point, int category) {
    if (point == '?' || point == '!' || in(point, 0x2600, 0x27BF) || in(point, 0x1F000, 0x1FAFF)) {
      return CharType.SYMBOL;
    } else if (in(point, 0x3040, 0x9FFF)
        || in(point, 0xAC00, 0xD7AF)
        || in(point, 0x20000, 0x3FFFF)) {
      return CharType.SYLLABLE;
    } else if (in(point, 0x0E00, 0x0EFF)
        || in(point, 0x1000, 0x109F)
        || in(point, 0x1780, 0x17FF)) {
      return CharType.UNSPACED_LETTER;
    } else if (in(point, 0xFE00, 0xFE0F)) {
      // A variation selector follows an emoji, and would otherwise join the next word
      return CharType.SEPARATOR;
    }
    return switch (category) {
      case Character.CURRENCY_SYMBOL -> CharType.SYMBOL;
      case Character.NON_SPACING_MARK, Character.COMBINING_SPACING_MARK, Character.UNASSIGNED ->
          CharType.LETTER;
      default -> Character.isLetterOrDigit(point) ? CharType.LETTER : CharType.SEPARATOR;
    };
  }

  private static boolean in(int point, int first, int last) {
    return point >= first && point <= last;
  }
}
