package dev.garrison.data.tables;

import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;

/**
 * A table's rows without one text column. Their split stays the same, so that models with and
 * without the column can be compared row by row.
 */
public record TextAblation(Schema schema, Dataset rows) {
  /** Takes the rows of one table in memory, which have further inputs. */
  public static TextAblation of(Dataset table, Column text) {
    EncodedRows narrow = ((EncodedRows) table).withoutColumn(text);
    return new TextAblation(narrow.tableSchema(), narrow);
  }
}
