package dev.garrison.data.tables.inference;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.cells.DurationCell;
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
import java.util.List;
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

  static void onNumbers(Field field, double[] values) {
    if (identifies(field.name(), values) || nearlyIdentifies(field.name(), values)) {
      identifier(field);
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

  static void onWords(Fields fields, Field field, int rows) {
    boolean label = field.equals(fields.label());
    List<String> words = field.vocabulary().words();
    String noun = label ? "classes" : "categories";
    List<String> numbers = words.stream().filter(NUMBER_LIKE.asMatchPredicate()).toList();
    Optional<String> odd = words.stream().filter(word -> !Layout.isValue(word)).findFirst();
    if (numbers.size() > MANY && 2 * numbers.size() > words.size() && odd.isPresent()) {
      field.warn(
          "%s is read as %d %s, since %s is no number or date; if it holds quantities, %s%s",
          words.size(),
          noun,
          Escape.quoted(odd.get()),
          Measures.commonUnit(words).isPresent()
              ? field.argument(Kind.NUMBER).within("write them without units, or say %s")
              : "write them without units and list other words in missing-values",
          label ? "" : field.argument(Kind.DROP).within("; if it is an identifier, say %s"));
    } else if (!label && !field.isComputed() && identifies(words.size(), rows)) {
      identifier(field);
    }
    List<String> merged = field.vocabulary().merged();
    if (!merged.isEmpty()) {
      field.info(
          "%s: reads %s%s",
          Notes.some(merged),
          field
              .argument(Kind.CATEGORY)
              .within("; %s keeps upper and lower case apart")
              .onlyIf(field.vocabulary().mergedCases()));
    }
    List<String> pairs =
        Words.alikeGroups(ImmutableList.sortedCopyOf(words), ColumnAdvice::bare).stream()
            .map(group -> String.join(" and ", Lists.transform(group, Escape::quoted)))
            .toList();
    if (!pairs.isEmpty()) {
      field.warn(
          "%s: %s are different %s; if they mean the same, spell them alike, or keep one of each in a schema",
          Notes.some(pairs), noun);
    }
    words.stream()
        .filter(label ? MissingValues::amongNumbers : MissingValues::amongWords)
        .findFirst()
        .ifPresent(word ->
            field.info(
                "%s: %s is one of the %s; if it stands for a missing value, say %s and missing:mean",
                Escape.quoted(word), noun, fields.missingValuesWith(word)));
  }

  private static void identifier(Field field) {
    field.warn(
        "%s looks like an identifier: nearly every row has a value of its own; leave it out with %s%s",
        field.argument(Kind.DROP), field.textRemedy());
  }

  private static String bare(String word) {
    return Words.alike(CharMatcher.is('.').trimTrailingFrom(Normalizer.normalize(word, Form.NFKC)));
  }

  static void onDurations(ColumnSurvey column) {
    List<String> cells = column.firstWords();
    Optional<String> stray = DurationCell.stray(cells);
    if (cells.size() > MANY && (stray.isPresent() || DurationCell.areNoTimesOfDay(cells))) {
      column.warn(
          "%s is read as words; if it holds durations, %ssay %s",
          stray.map(cell -> "correct cells like " + Escape.quoted(cell) + " and ").orElse(""),
          column.argument(Kind.NUMBER));
    }
  }

  static UserException tooLarge(Field field) {
    return field.refusal(
        "%s: its numbers are too large to compute with; correct them, or list placeholders in missing-values");
  }
}
