package dev.garrison.data.tables.inference;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.KeyName;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Layout;
import dev.garrison.data.tables.reading.Measures;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Words;
import java.text.Normalizer;
import java.text.Normalizer.Form;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Warns of columns that can be read, but probably not as their owner means them. */
final class ColumnAdvice {
  /** Fewer different values than this say little about a column. */
  private static final int MANY = 20;

  private static final Pattern NUMBER_LIKE =
      Pattern.compile("[-+<>~]? ?\\d[\\d.,:/-]*+ ?[\\p{L}°/²³]{0,10}");
  private static final Pattern ID =
      Pattern.compile(
          "(?:^|[ _.-])(?i:id)$|\\p{Ll}I[Dd]$|^(?i:index|idx|level_0|row[ _.]?(?:id|num|number|names?)?|\\.{3}1)$");

  private ColumnAdvice() {}

  static void onNumbers(Field field, double[] values, Notes notes) {
    if (identifies(field.name(), values) || nearlyIdentifies(field.name(), values)) {
      identifier(field, notes);
    }
  }

  /** Whether a column is named like an identifier, and no number occurs twice. */
  static boolean identifies(String name, double[] values) {
    if (values.length < MANY || !ID.matcher(name).find()) {
      return false;
    }
    double[] sorted = DoubleStream.of(values).sorted().toArray();
    return IntStream.range(1, sorted.length).allMatch(k -> sorted[k] >= sorted[k - 1] + 1);
  }

  /** Whether a column is named like an identifier or a key, and few of its whole numbers recur. */
  static boolean nearlyIdentifies(String name, double[] values) {
    return (ID.matcher(name).find() || KeyName.of(name) == KeyName.CERTAIN)
        && DoubleStream.of(values).allMatch(value -> value % 1 == 0)
        && identifies((int) DoubleStream.of(values).distinct().count(), values.length);
  }

  /** Whether nearly every row has a word of its own. */
  static boolean identifies(int words, long rows) {
    return words >= MANY && words >= 0.9 * rows;
  }

  static void onWords(Fields fields, Field field, int rows, Notes notes) {
    boolean label = field.equals(fields.label());
    List<String> words = field.vocabulary().words();
    String noun = label ? "classes" : "categories";
    List<String> numbers = words.stream().filter(NUMBER_LIKE.asMatchPredicate()).toList();
    Optional<String> odd = words.stream().filter(word -> !Layout.isValue(word)).findFirst();
    if (numbers.size() > MANY && 2 * numbers.size() > words.size() && odd.isPresent()) {
      notes.warnOfColumn(
          field.name(),
          "%s is read as %d %s, since %s is no number or date; if it holds quantities, %s%s",
          field,
          words.size(),
          noun,
          Escape.quoted(odd.get()),
          Measures.commonUnit(words).isPresent()
              ? field.argument(Kind.NUMBER).within("write them without units, or say %s")
              : "write them without units and list other words in missing-values",
          label ? "" : field.argument(Kind.DROP).within("; if it is an identifier, say %s"));
    } else if (!label && !field.isComputed() && identifies(words.size(), rows)) {
      identifier(field, notes);
    }
    List<String> merged = field.vocabulary().merged();
    if (!merged.isEmpty()) {
      notes.infoOnColumn(
          field.name(),
          "%s: reads %s%s",
          field,
          Notes.some(merged),
          field
              .argument(Kind.CATEGORY)
              .within("; %s keeps upper and lower case apart")
              .onlyIf(field.vocabulary().mergedCases()));
    }
    Map<String, List<String>> spellings = new LinkedHashMap<>();
    for (String word : ImmutableList.sortedCopyOf(words)) {
      String bare = CharMatcher.is('.').trimTrailingFrom(Normalizer.normalize(word, Form.NFKC));
      spellings
          .computeIfAbsent(Words.alike(bare), key -> new ArrayList<>())
          .add(Escape.quoted(word));
    }
    List<String> pairs =
        spellings.values().stream()
            .filter(group -> group.size() > 1)
            .map(group -> String.join(" and ", group))
            .toList();
    if (!pairs.isEmpty()) {
      notes.warnOfColumn(
          field.name(),
          "%s: %s are different %s; if they mean the same, spell them alike, or keep one of each in a schema",
          field,
          Notes.some(pairs),
          noun);
    }
    words.stream()
        .filter(label ? MissingValues::amongNumbers : MissingValues::amongWords)
        .findFirst()
        .ifPresent(word ->
            notes.infoOnColumn(
                field.name(),
                "%s: %s is one of the %s; if it stands for a missing value, say %s and missing:mean",
                field,
                Escape.quoted(word),
                noun,
                fields.missingValuesWith(word)));
  }

  private static void identifier(Field field, Notes notes) {
    notes.warnOfColumn(
        field.name(),
        "%s looks like an identifier: nearly every row has a value of its own; leave it out with %s%s",
        field,
        field.argument(Kind.DROP),
        field.textRemedy());
  }
}
