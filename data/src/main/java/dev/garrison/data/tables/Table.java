package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.util.Optional;
import java.util.function.BiFunction;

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
    return read(request, options, annotations).logged();
  }

  /** The same, with the notes still to be logged. */
  static UnloggedTable read(
      TableRequest request, TableOptions options, SchemaAnnotations annotations) {
    BiFunction<TableRequest, TableOptions, UnloggedTable> reader =
        (listed, split) -> {
          TableLoader loader = new TableLoader(listed, split, Optional.empty(), false);
          try {
            return loader.unlogged(annotations);
          } catch (UserException refusal) {
            // The user hears nothing of a split that was only tried
            if (split.equals(options)) {
              loader.log();
            }
            throw refusal;
          }
        };
    return new SplitChoice(request, options, reader).table(annotations.treatment());
  }
}
