package dev.garrison.data.tables.inference;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.math.Stats;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.data.sparse.Tokenizer;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableRequest;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Makes the summary of a table's rows. */
public final class Summarizer {
  /** More rare phrases are probably free text, which does not belong in a log. */
  private static final int MAX_LISTED_PHRASES = 10;

  private Summarizer() {}

  public static TableSummary of(
      TableFile file, Fields fields, List<double[]> rows, TableRequest request, int minCount) {
    Notes notes = file.notes();
    if (!file.names().hasHeader()) {
      throw notes.refusal(
          "has no header, and summaries are merged by name; name the columns under \"header\" in a mapping:FILE");
    } else if (rows.size() < minCount) {
      throw notes.refusal("has fewer rows than the --min-count of %d; add rows", minCount);
    }
    List<ColumnSummary> columns = new ArrayList<>();
    Map<String, String> units = fields.units();
    for (Field field : Iterables.filter(fields.all(), field -> !field.isMark())) {
      double[] values = Fields.present(rows, fields.all().indexOf(field));
      if (values.length < minCount) {
        columns.add(ColumnSummary.withheld(field.name()));
      } else if (field.kind() == Kind.TEXT) {
        if (field.textColumn().width() != TextHashing.DEFAULT_BUCKETS) {
          notes.warn("a summary ignores text-buckets; set \"buckets\" in the merged schema");
        }
        columns.add(ColumnSummary.ofText(field.name(), values.length));
      } else if (field.kind() == Kind.CATEGORY) {
        ColumnAdvice.onWords(fields, field, rows.size());
        columns.add(words(field, values, minCount, notes));
      } else {
        ColumnAdvice.onNumbers(field, values);
        String unit = field.kind() == Kind.DATE ? "" : units.getOrDefault(field.name(), "");
        columns.add(numbers(field, values, unit));
      }
    }
    ColumnSummary label = columns.remove(columns.size() - 1);
    empty(file, fields, request).map(ColumnSummary::withheld).forEach(columns::add);
    ImmutableListMultimap.Builder<String, Double> placeholders = ImmutableListMultimap.builder();
    for (Field field : fields.all()) {
      Multiset<Double> counts = field.placeholderCounts();
      placeholders.putAll(
          field.name(), Sets.filter(counts.elementSet(), value -> counts.count(value) >= minCount));
    }
    return TableSummary.of(
        rows.size(),
        minCount,
        columns,
        label,
        request.missingValues().or(() -> MissingValues.withPlaceholderDates(fields.markers())),
        Maps.transformValues(placeholders.build().asMap(), ImmutableList::copyOf));
  }

  /** A site can train with a column that it has left empty, so the merge has to hear of it. */
  private static Stream<String> empty(TableFile file, Fields fields, TableRequest request) {
    ColumnNames names = file.names();
    Set<Integer> dropped = request.listed(Kind.DROP, names);
    Predicate<String> missing = request.missingNumbers();
    return fields.ignored().stream()
        .flatMap(name -> names.find(name).stream())
        .filter(k -> !dropped.contains(k) && !names.isNameless(k))
        .filter(k -> file.sampled(k).allMatch(missing))
        .map(names::get);
  }

  private static ColumnSummary words(Field field, double[] values, int minCount, Notes notes) {
    // Sorted, since the order of appearance would tell the first row's cells
    Map<String, Integer> counts = new TreeMap<>();
    for (double value : values) {
      counts.merge(field.vocabulary().words().get((int) value), 1, Integer::sum);
    }
    List<String> rare = List.copyOf(Maps.filterValues(counts, count -> count < minCount).keySet());
    if (!rare.isEmpty()) {
      notes.info(
          "%s: the summary leaves out what fewer than %d rows have: %s",
          field,
          minCount,
          rare.size() > MAX_LISTED_PHRASES && rare.stream().anyMatch(Tokenizer::isProse)
              ? Phrases.count(rare.size(), "text")
              : Notes.some(rare));
    }
    rare.forEach(counts::remove);
    return ColumnSummary.ofWords(field.name(), values.length, counts);
  }

  private static ColumnSummary numbers(Field field, double[] values, String unit) {
    if (DoubleStream.of(values).anyMatch(value -> Math.abs(value) > ColumnSummary.LARGEST)) {
      throw ColumnAdvice.tooLarge(field);
    }
    Stats stats = Stats.of(values);
    double deviation = ConstantColumns.areEqual(values) ? 0 : stats.populationStandardDeviation();
    return new ColumnSummary(
        field.name(),
        field.kind(),
        values.length,
        rounded(stats.mean(), deviation),
        rounded(deviation, deviation),
        unit,
        ImmutableMap.of());
  }

  /** Rounds to the third digit of a deviation. Further digits only tell more about the rows. */
  static double rounded(double value, double deviation) {
    return deviation == 0
        ? value
        : BigDecimal.valueOf(value)
            .setScale(2 - (int) Math.floor(StrictMath.log10(deviation)), RoundingMode.HALF_EVEN)
            .doubleValue();
  }
}
