package dev.garrison.experiments.internal.tables;

import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.sparse.TextHashing;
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
 * The schema of a model that stands in where a table lacks another model's text.
 *
 * @param omitted the other model's columns of text that this one does not need
 * @param takesEmptyRows whether it also answers a row that has no word in any of them
 */
@Internal
public record TextlessSchema(
    Schema schema,
    SchemaAnnotations annotations,
    List<Column.Text> omitted,
    boolean takesEmptyRows) {
  /** Returns the columns of text that are inputs of one schema, but not of another. */
  public static List<Column.Text> omittedColumns(Schema full, Schema textless) {
    Set<String> needed = columns(textless).map(Column::name).collect(Collectors.toSet());
    return columns(full)
        .filter(Column.Text.class::isInstance)
        .map(Column.Text.class::cast)
        .filter(text -> !needed.contains(text.name()))
        .toList();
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
        || (takesEmptyRows && omitted.stream().allMatch(text -> hasNoWord(text, row)));
  }

  /** Returns whether this model answers all rows of a file with these columns. */
  boolean answers(ColumnNames names) {
    if (((TableInputs) schema.inputs()).notation().header()) {
      return omitted.stream().anyMatch(text -> names.find(text.name()).isEmpty());
    }
    // Without a header, the columns that a file holds are named by their positions
    return names.size() == columns(schema).filter(column -> column.name().matches("\\d+")).count();
  }

  private static boolean hasNoWord(Column.Text column, Map<String, ?> row) {
    String cell = Objects.toString(row.get(column.name()), "");
    return TextHashing.encode(cell, column.width(), column.revision()).indices().length == 0;
  }
}
