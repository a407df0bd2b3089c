package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A table to train on.
 *
 * @param testShare of the rows, unless there is a test file
 * @param label its column's name, position, {@code last} or {@link #SCHEMAS_LABEL}
 * @param classes whether the label is a class, if the user says
 * @param kinds the columns that the user lists for each kind, as typed
 * @param missingValues what stands for a missing value, if not the usual spellings
 * @param schema imposed in place of one that is learnt from the training rows
 */
public record TableRequest(
    Path file,
    TableFormat format,
    Optional<Path> testFile,
    double testShare,
    long dataSeed,
    String label,
    Optional<Boolean> classes,
    ImmutableMap<Kind, String> kinds,
    TableInputs.Missing missing,
    Optional<ImmutableList<String>> missingValues,
    boolean scale,
    Optional<Schema> schema) {
  /** Stands for the label that the schema names. */
  public static final String SCHEMAS_LABEL = "from-schema";

  /** The same in the literal reading. */
  TableRequest literal() {
    TableFormat plain =
        new TableFormat(
            format.separator(),
            format.header(),
            format.decimal(),
            format.dates(),
            format.encoding(),
            format.skipLines(),
            true);
    return new TableRequest(
        file,
        plain,
        testFile,
        testShare,
        dataSeed,
        label,
        classes,
        kinds,
        missing,
        missingValues,
        scale,
        schema);
  }

  TableRequest asClassification() {
    return new TableRequest(
        file,
        format,
        testFile,
        testShare,
        dataSeed,
        label,
        Optional.of(true),
        kinds,
        missing,
        missingValues,
        scale,
        schema);
  }
}
