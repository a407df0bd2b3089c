package dev.garrison.data.tables.inference;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import dev.garrison.data.cells.DurationUnit;
import dev.garrison.data.tables.reading.ColumnNames;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table's counts, moments and frequent categories, which a site hands over.
 *
 * @param columns the inputs by their keys, in the file's order
 * @param placeholders the values that stood for a missing one, by the names of their columns
 */
public record TableSummary(
    int rows,
    int minCount,
    Map<String, ColumnSummary> columns,
    ColumnSummary label,
    Optional<ImmutableList<String>> missingValues,
    Map<String, ImmutableList<Double>> placeholders) {
  static TableSummary of(
      int rows,
      int minCount,
      List<ColumnSummary> columns,
      ColumnSummary label,
      Optional<ImmutableList<String>> missingValues,
      Map<String, ImmutableList<Double>> placeholders) {
    Map<String, ColumnSummary> byKey = new LinkedHashMap<>();
    for (ColumnSummary column : columns) {
      if (byKey.put(column.key(), column) != null || column.key().equals(label.key())) {
        throw new UserException(
            "the column %s occurs twice, perhaps in another letter case; rename one"
                .formatted(Escape.quoted(column.name())));
      }
    }
    return new TableSummary(
        rows,
        minCount,
        ImmutableMap.copyOf(byKey),
        label,
        missingValues,
        ImmutableMap.copyOf(placeholders));
  }

  /**
   * Reads a file that another party wrote.
   *
   * @throws UserException if it is no summary, or of a later format
   */
  public static TableSummary read(Path file) {
    UserJson json = UserJson.read(file);
    StoredFormat.SUMMARY.check(file, json.get(StoredFormat.KEY).word());
    json.allowOnly(
        StoredFormat.KEY,
        "rows",
        "min-count",
        "missing-values",
        "placeholders",
        "columns",
        "label");
    return of(
        ColumnSummary.count(json.get("rows")),
        ColumnSummary.count(json.get("min-count")),
        json.get("columns").items().stream().map(ColumnSummary::read).toList(),
        ColumnSummary.read(json.get("label")),
        json.find("missing-values")
            .map(list -> list.items().stream().map(UserJson::word).collect(toImmutableList())),
        Maps.transformValues(
            json.find("placeholders").map(UserJson::members).orElse(ImmutableMap.of()),
            list -> list.items().stream().map(UserJson::real).collect(toImmutableList())));
  }

  /** The text of its file, a line per column. */
  public String toJson() {
    return """
    {
      "format": %s,
      "rows": %s,
      "min-count": %s,%s%s
      "columns": [
        %s
      ],
      "label": %s
    }
    """
        .formatted(
            StoredFormat.SUMMARY.current(),
            rows,
            minCount,
            missingValues
                .map(list -> "\n  \"missing-values\": " + Json.SPACED.text(list) + ",")
                .orElse(""),
            placeholders.isEmpty()
                ? ""
                : "\n  \"placeholders\": " + Json.SPACED.text(placeholders) + ",",
            columns.values().stream()
                .map(column -> Json.SPACED.text(column.toJson()))
                .collect(Collectors.joining(",\n    ")),
            Json.SPACED.text(label.toJson()));
  }

  /** The summaries, with each column's durations in the unit that most of them have. */
  static ImmutableMap<String, TableSummary> inCommonUnits(Map<String, TableSummary> all) {
    ListMultimap<String, String> units = ArrayListMultimap.create();
    all.values().stream()
        .flatMap(one -> Stream.concat(one.columns.values().stream(), Stream.of(one.label)))
        .filter(column -> DurationUnit.named(column.unit()).isPresent())
        .forEach(column -> units.put(column.key(), column.unit()));
    UnaryOperator<ColumnSummary> convert =
        column ->
            ColumnMerge.elected(units.get(column.key()).stream(), 0)
                .flatMap(DurationUnit::named)
                .map(column::in)
                .orElse(column);
    return ImmutableMap.copyOf(Maps.transformValues(all, summary -> summary.converted(convert)));
  }

  private TableSummary converted(UnaryOperator<ColumnSummary> convert) {
    List<ColumnSummary> inputs = columns.values().stream().map(convert).toList();
    return of(rows, minCount, inputs, convert.apply(label), missingValues, placeholders);
  }

  /** Returns the placeholders of a column, which may be named in another letter case. */
  Stream<Double> placeholdersOf(String column) {
    return placeholders.entrySet().stream()
        .filter(own -> ColumnNames.key(own.getKey()).equals(ColumnNames.key(column)))
        .flatMap(own -> own.getValue().stream())
        .distinct();
  }
}
