package dev.garrison.data.tables.reading;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Multimaps;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Spellings of one word. */
public final class Words {
  private static final CharMatcher PADDING =
      CharMatcher.whitespace().or(CharMatcher.anyOf("\0\ufeff\u200b"));

  /** Without leading zeros, which make a code. */
  private static final Pattern WHOLE =
      Pattern.compile("[-+]?(?:0|[1-9]\\d*+)(?:[.,]0*+)?|[-+]?\\d\\.\\d++[eE][-+]?\\d++");

  /** A stored double as Java spells it. Schemas from JDK 17 have other digits for some. */
  private static final Pattern LARGE_DOUBLE = Pattern.compile("-?\\d\\.\\d{1,18}E\\d{2,3}");

  /** Larger whole numbers are not all doubles. */
  private static final double EXACT = 1e15;

  private Words() {}

  /** Without blanks around it, and with accents composed. */
  public static String tidy(String cell) {
    if (isPlain(cell)) {
      return cell;
    }
    String text = PADDING.trimFrom(cell);
    return CharMatcher.ascii().matchesAllOf(text)
        ? text
        : Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  /** Whether it is ASCII without blanks around it, as nearly all cells are. */
  private static boolean isPlain(String cell) {
    int length = cell.length();
    int bits = 0;
    for (int k = 0; k < length; k++) {
      bits |= cell.charAt(k);
    }
    return length > 0 && bits < 0x80 && cell.charAt(0) > ' ' && cell.charAt(length - 1) > ' ';
  }

  /** Equal for spellings that surely mean the same: 1 and 1.0, true and TRUE. */
  public static String same(String word) {
    if (word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false")) {
      return word.toLowerCase(Locale.ROOT);
    }
    double value = WHOLE.matcher(word).matches() ? Numbers.read(word).any() : Double.NaN;
    return value == Math.rint(value) && Math.abs(value) < EXACT
        ? Long.toString((long) value)
        : word;
  }

  /** Equal also for spellings that probably mean the same: Yes and yes, 0.5 and 0.50, 01 and 1. */
  public static String alike(String word) {
    String text = tidy(word);
    Readings number = Numbers.read(text);
    // Adding 0 turns -0 into 0
    if (Math.abs(number.any()) < EXACT) {
      return (number.any() + 0.0) + number.unit();
    }
    if (LARGE_DOUBLE.matcher(text).matches()) {
      text = Double.toString(Double.parseDouble(text));
    }
    return text.toLowerCase(Locale.ROOT);
  }

  /** Returns the groups of several words that have one key, in the words' order. */
  public static List<List<String>> alikeGroups(Iterable<String> words, UnaryOperator<String> key) {
    return Multimaps.asMap(Multimaps.index(words, key::apply)).values().stream()
        .filter(group -> group.size() > 1)
        .toList();
  }
}
