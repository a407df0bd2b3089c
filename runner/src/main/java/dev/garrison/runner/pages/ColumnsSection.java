package dev.garrison.runner.pages;

import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.ColumnLine;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.results.scores.TableCard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** What a run's page says about its table: what became of each column, and which ones matter. */
final class ColumnsSection {
  private static final int MOST_ROWS = 200;
  private static final int NAMED = 3;
  private static final int LONGEST = 60;

  private ColumnsSection() {}

  /** Adds nothing unless the folder has the schema of a table. */
  static void add(Html page, Path dir, Optional<TableCard> card) {
    Path file = dir.resolve(Schema.FILE_NAME);
    if (!Files.isRegularFile(file)) {
      return;
    }
    try {
      Schema schema = Schema.read(file);
      if (schema.inputs() instanceof TableInputs table) {
        add(
            page,
            ColumnLine.of(table, schema.label()),
            card.orElse(new TableCard(List.of(), Map.of(), Map.of())));
      }
    } catch (UserException e) {
      page.note(e.getMessage());
    }
  }

  private static void add(Html page, List<ColumnLine> columns, TableCard card) {
    Map<String, Double> importance = card.importance();
    ToDoubleFunction<ColumnLine> rise =
        line -> importance.getOrDefault(line.name(), Double.NEGATIVE_INFINITY);
    List<ColumnLine> inputs =
        columns.stream()
            .filter(line -> !line.inputs().isEmpty())
            .sorted(Comparator.comparingDouble(rise).reversed())
            .limit(MOST_ROWS)
            .toList();
    List<ColumnLine> shown =
        Stream.concat(
                inputs.stream(),
                columns.stream().filter(line -> line.inputs().isEmpty()).limit(MOST_ROWS))
            .toList();
    int width = importance.isEmpty() ? 4 : 5;
    page.table(
        "Columns",
        List.of("column", "kind", "inputs", "values", "importance").subList(0, width),
        shown.stream().map(line -> row(line, card).subList(0, width)).toList());
    if (shown.size() < columns.size()) {
      page.note(
          "%d more columns are in %s.".formatted(columns.size() - shown.size(), Schema.FILE_NAME));
    }
    List<String> leading =
        inputs.stream()
            .filter(line ->
                rise.applyAsDouble(line) > Math.max(0, rise.applyAsDouble(inputs.get(0)) / 10))
            .limit(NAMED)
            .map(ColumnLine::name)
            .toList();
    if (!leading.isEmpty()) {
      page.paragraph(Html.text("The model relies most on " + String.join(", ", leading) + "."));
    }
    if (!importance.isEmpty()) {
      page.note(
          "A column's importance is the rise of the test loss when its cells are shuffled. It shows what this model uses, not what causes the label.");
    }
    card.warnings().forEach(text -> addWarning(page, text));
  }

  /**
   * Shows a warning's first line, and folds away the further ones, which have each column's
   * finding.
   */
  private static void addWarning(Html page, String text) {
    List<String> lines = text.lines().toList();
    page.warning(VerdictSection.sentence(Iterables.getFirst(lines, text)));
    if (lines.size() > 1) {
      page.foldedList((lines.size() - 1) + " findings", lines.subList(1, lines.size()));
    }
  }

  private static List<String> row(ColumnLine line, TableCard card) {
    Double rise = card.importance().get(line.name());
    return List.of(
        line.name(),
        line.kind(),
        line.inputs(),
        line.details().isEmpty()
            ? card.leftOut().getOrDefault(line.name(), "")
            : shortened(line.details()),
        rise == null ? "" : String.format(Locale.ROOT, "%.4f", rise).replace("-0.0000", "0.0000"));
  }

  private static String shortened(String text) {
    return text.codePointCount(0, text.length()) > LONGEST
        ? text.substring(0, text.offsetByCodePoints(0, LONGEST)) + "…"
        : text;
  }
}
