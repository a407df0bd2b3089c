package dev.garrison.data.tables.reading;

import dev.garrison.data.sparse.TextHashing;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The schema of a model that stands in where a table lacks another model's text, or its source.
 *
 * @param omitted the other model's columns that this one does not need: those of text, or the
 *     category of the source
 * @param takesEmptyRows whether it also answers a row that has no word in any of them, or an
 *     unknown source
 */
public record TextlessSchema(
    Schema schema, SchemaAnnotations annotations, List<Column> omitted, boolean takesEmptyRows) {
  /**
   * Returns the columns that are inputs of one schema, but not of another.
   *
   * @param ofSource whether to look for the source's category, instead of text
   */
  public static List<Column> omittedColumns(Schema full, Schema other, boolean ofSource) {
    Set<String> needed = columns(other).map(Column::name).collect(Collectors.toSet());
    Class<?> kind = ofSource ? Column.Categorical.class : Column.Text.class;
    return columns(full)
        .filter(column -> kind.isInstance(column) && !needed.contains(column.name()))
        .toList();
  }

  /** Returns whether it stands in for a model that takes the source. */
  public boolean omitsSource() {
    return omitted.get(0) instanceof Column.Categorical;
  }

  /** Returns a clause on an example or a table that lacks the omitted columns. */
  public String lackingClause() {
    return "lacks %s that the model takes (%s), so the model that was trained without %s answers; the run's scores do not hold for it"
        .formatted(
            omitsSource() ? "a source" : "text",
            omittedNames(),
            omitsSource() ? "sources" : "text");
  }

  private static Stream<Column> columns(Schema schema) {
    return schema.inputs() instanceof TableInputs table ? table.columns().stream() : Stream.empty();
  }

  /** Returns the omitted columns' names, for a message. */
  public String omittedNames() {
    return Notes.some(omitted.stream().map(Column::name).toList());
  }

  /** Returns whether this model answers a row that is given by its columns' names. */
  public boolean answers(Map<String, ?> row) {
    return omitted.stream().anyMatch(text -> !row.containsKey(text.name()))
        || (takesEmptyRows && omitted.stream().allMatch(column -> isBlank(column, row)));
  }

  /** Returns whether this model answers all rows of a file with these columns. */
  public boolean answers(ColumnNames names) {
    if (((TableInputs) schema.inputs()).notation().header()) {
      return omitted.stream().anyMatch(text -> names.find(text.name()).isEmpty());
    }
    // Without a header, the columns that a file holds are named by their positions
    return names.size() == columns(schema).filter(column -> column.name().matches("\\d+")).count();
  }

  private static boolean isBlank(Column column, Map<String, ?> row) {
    String cell = Objects.toString(row.get(column.name()), "");
    return column instanceof Column.Text text
        ? TextHashing.encode(cell, text.width(), text.revision()).indices().length == 0
        : !((Column.Categorical) column).categories().contains(cell);
  }
}
