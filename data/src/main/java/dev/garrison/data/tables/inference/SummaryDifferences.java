package dev.garrison.data.tables.inference;

import com.google.common.collect.Iterables;
import dev.garrison.core.text.Escape;
import dev.garrison.data.drift.NumberDrift;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Vocabulary;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Says where a site's summary differs from the merged schema. */
final class SummaryDifferences {
  /** Deviations that differ by a larger factor are unlike. */
  static final int RATIO = 4;

  /** Means that differ by more deviations are unlike. */
  private static final int SHIFT = 2;

  /** A false summary must not flood the table. */
  private static final int EXTRA_COLUMNS = 20;

  private SummaryDifferences() {}

  /** Hands over each column's name with its difference. */
  static void find(TableSummary site, Schema schema, BiConsumer<String, String> found) {
    TableInputs table = (TableInputs) schema.inputs();
    Map<String, ColumnSummary> rest = new LinkedHashMap<>(site.columns());
    Set<String> marks = MissingMarks.sources(table).keySet();
    for (Column column :
        Iterables.filter(table.columns(), column -> !marks.contains(column.name()))) {
      ColumnSummary own = rest.remove(ColumnNames.key(column.name()));
      (own == null
              ? Optional.of("absent, which stops the site")
              : compare(own, column, "which count as none"))
          .ifPresent(text -> found.accept(column.name(), text));
    }
    Label label = schema.label();
    (site.label().key().equals(ColumnNames.key(label.name()))
            ? compare(site.label(), Matching.asColumn(label), "which stop the site")
            : Optional.of("its label is " + Escape.quoted(site.label().name())))
        .ifPresent(text -> found.accept(label.name(), text));
    rest.values().stream()
        .limit(EXTRA_COLUMNS)
        .forEach(own -> found.accept(own.name(), "not in the schema: " + describe(own)));
    if (rest.size() > EXTRA_COLUMNS) {
      found.accept("(" + (rest.size() - EXTRA_COLUMNS) + " more)", "not in the schema");
    }
    if (!site.missingValues().equals(table.notation().missingValues())) {
      found.accept("(all)", "other missing-values than the schema's; map them to null instead");
    }
  }

  private static Optional<String> compare(ColumnSummary own, Column column, String effect) {
    if (own.kind() == Kind.DROP) {
      return Optional.of(describe(own));
    } else if (own.kind() != kind(column)) {
      return Optional.of("of another kind: " + describe(own));
    } else if (column instanceof Column.Sparse) {
      return Optional.empty();
    } else if (column instanceof Column.Numeric numeric) {
      return numbers(own, numeric.scaling())
          .map(text -> text + ": " + NumberDrift.moments(own.mean(), own.deviation()));
    }
    Vocabulary known = new Vocabulary(((Column.Categorical) column).categories(), false);
    List<String> unknown =
        own.categories().keySet().stream()
            .filter(word -> known.find(word) == Vocabulary.UNKNOWN)
            .toList();
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (unknown.size() == own.categories().size()
                    ? "only unknown values, which stop the site"
                    : "unknown values, " + effect)
                + ": "
                + Notes.some(unknown));
  }

  private static Optional<String> numbers(ColumnSummary own, Scaling scaling) {
    double shift = Math.abs(scaling.apply(own.mean()));
    double ratio = own.deviation() / scaling.deviation();
    if (Math.max(shift, ratio) > NumberDrift.FAR
        || NumberDrift.isShrunk(own.mean(), own.deviation(), scaling)) {
      return Optional.of("far off the scale");
    } else if (ratio == 0) {
      return Optional.of("constant");
    }
    return shift > SHIFT || Math.max(ratio, 1 / ratio) > RATIO
        ? Optional.of("unlike the others")
        : Optional.empty();
  }

  private static Kind kind(Column column) {
    return switch (column) {
      case Column.Numeric numeric -> numeric.date() ? Kind.DATE : Kind.NUMBER;
      case Column.Sparse _ -> Kind.TEXT;
      case Column.Categorical _ -> Kind.CATEGORY;
    };
  }

  static String describe(Column column) {
    if (column instanceof Column.Sparse) {
      return "free text";
    }
    return column instanceof Column.Numeric numeric
        ? moments(kind(column), numeric.scaling().mean(), numeric.scaling().deviation())
        : "values " + Notes.some(((Column.Categorical) column).categories());
  }

  static String describe(ColumnSummary own) {
    return switch (own.kind()) {
      case DROP -> "empty or withheld";
      case TEXT -> "free text";
      case CATEGORY ->
          own.categories().isEmpty()
              ? "only rare values"
              : "values " + Notes.some(own.categories().keySet().asList());
      case NUMBER, DATE -> moments(own.kind(), own.mean(), own.deviation());
    };
  }

  private static String moments(Kind kind, double mean, double deviation) {
    return NumberDrift.moments(mean, deviation) + (kind == Kind.DATE ? " days since 1970" : "");
  }
}
