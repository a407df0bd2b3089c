package dev.garrison.data.tables.reading;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Numbers the categories or classes of a column. One thread. */
public final class Vocabulary {
  public static final int UNKNOWN = -1;

  private final boolean literal;
  private final List<String> words = new ArrayList<>();
  private final Map<String, Integer> spellings = new HashMap<>();
  private final Map<String, Integer> same = new HashMap<>();
  private final Map<String, Integer> alike = new HashMap<>();

  private UnaryOperator<String> key = UnaryOperator.identity();

  private Predicate<String> caseless = _ -> false;

  /** How often each spelling was learnt, if letter case is ignored. */
  private final Multiset<String> counts = HashMultiset.create();

  /** Starts empty, for {@link #learn}. */
  public Vocabulary(boolean literal) {
    this.literal = literal;
  }

  /** A schema's words, for {@link #find}. */
  public Vocabulary(List<String> known, boolean literal) {
    this(literal);
    for (String word : known) {
      spellings.put(word, words.size());
      same.putIfAbsent(Words.same(word), words.size());
      alike.merge(Words.alike(word), words.size(), (first, second) -> UNKNOWN);
      words.add(word);
    }
  }

  /** A schema's words, of which lookups see only the keys. The first word with a key has it. */
  static Vocabulary byKey(List<String> known, UnaryOperator<String> key) {
    Vocabulary all = new Vocabulary(false);
    all.key = key;
    for (String word : known) {
      String own = key.apply(word);
      if (all.spellings.putIfAbsent(own, all.words.size()) == null) {
        all.alike.merge(Words.alike(own), all.words.size(), (first, second) -> UNKNOWN);
      }
      all.words.add(word);
    }
    return all;
  }

  /** Starts empty, and ignores the letter case of the words whose lower case passes a test. */
  public static Vocabulary ignoringCase(Predicate<String> caseless) {
    Vocabulary classes = new Vocabulary(false);
    classes.caseless = caseless;

    return classes;
  }

  /**
   * A word's number; a new one gets the next. Its shortest spelling names it, or the commonest of
   * those if case is ignored.
   */
  int learn(String word) {
    boolean ignoresCase = !literal && caseless.test(word.toLowerCase(Locale.ROOT));
    Integer number = spellings.get(word);
    if (number == null) {
      String meaning = literal ? word : Words.same(word);
      number =
          same.computeIfAbsent(
              ignoresCase ? meaning.toLowerCase(Locale.ROOT) : meaning, unused -> words.size());
      spellings.put(word, number);
      if (number == words.size()) {
        words.add(word);
      }
    }
    if (ignoresCase) {
      counts.add(word);
    }
    String name = words.get(number);
    if (word.length() < name.length()
        || (ignoresCase
            && word.length() == name.length()
            && counts.count(word) > counts.count(name))) {
      words.set(number, word);
    }
    return number;
  }

  /** Returns whether spellings were merged only because letter case is ignored. */
  public boolean mergedCases() {
    return !counts.isEmpty()
        && spellings.keySet().stream().map(Words::same).distinct().count() > words.size();
  }

  /** The number of this word, or of the only one that is spelt alike; else {@link #UNKNOWN}. */
  public int find(String spelling) {
    String word = key.apply(spelling);
    int exact = spellings.getOrDefault(word, UNKNOWN);
    return exact != UNKNOWN || literal
        ? exact
        : same.getOrDefault(Words.same(word), alike.getOrDefault(Words.alike(word), UNKNOWN));
  }

  /** Returns what lookups see of a spelling. */
  String key(String spelling) {
    return key.apply(spelling);
  }

  boolean has(String spelling) {
    return spellings.containsKey(key.apply(spelling));
  }

  public List<String> words() {
    return Collections.unmodifiableList(words);
  }

  /** For each spelling that was merged into another, {@code 1.0 as 1}. */
  public List<String> merged() {
    return spellings.keySet().stream()
        .filter(word -> !word.equals(words.get(find(word))))
        .sorted()
        .map(word -> word + " as " + words.get(find(word)))
        .toList();
  }
}
