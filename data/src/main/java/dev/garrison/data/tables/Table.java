package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;

/**
 * A table in memory, ready for training. Immutable.
 *
 * @param notes what was guessed or left out, with a note for each column
 */
public record Table(Schema schema, Dataset train, Dataset test, ImmutableList<String> notes) {
  /**
   * Reads a table: twice if there is no schema, first to see what its columns hold.
   *
   * @throws dev.garrison.core.UserException naming file, line and column of a mistake, and what to
   *     do
   */
  public static Table load(
      TableRequest request, TableOptions options, SchemaAnnotations annotations) {
    return new TableLoader(request, options).unlogged(annotations).logged();
  }
}
