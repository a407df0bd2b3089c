package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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

  /** A user who has said how cells are written wants to hear of those that do not comply. */
  public boolean guessesCells() {
    return schema.isEmpty()
        && missingValues.isEmpty()
        && !format.literal()
        && format.decimal() == Notation.Decimal.AUTO
        && format.dates() == Notation.DateOrder.AUTO;
  }

  /** Returns the test for missing numbers, outside the literal reading. */
  public Predicate<String> missingNumbers() {
    return new MissingValues(missingValues.map(all -> new Vocabulary(all, false)), false, false)
        .inNumbers();
  }

  /** Returns the columns that the user lists for a kind, as they are typed. */
  public List<String> named(Kind kind, ColumnNames names) {
    return kinds.containsKey(kind) ? names.split(kinds.get(kind)) : List.of();
  }

  /** Returns the positions of those columns. */
  public Set<Integer> listed(Kind kind, ColumnNames names) {
    return named(kind, names).stream()
        .map(name -> names.resolve(kind.argument(), name))
        .collect(Collectors.toSet());
  }

  /** The same with columns of text, where it had none. */
  public TableRequest withText(String columns) {
    return with(
        classes,
        ImmutableMap.<Kind, String>builder().putAll(kinds).put(Kind.TEXT, columns).buildOrThrow());
  }

  public TableRequest asClassification() {
    return with(Optional.of(true), kinds);
  }

  private TableRequest with(Optional<Boolean> task, ImmutableMap<Kind, String> lists) {
    return new TableRequest(
        file,
        format,
        testFile,
        testShare,
        dataSeed,
        label,
        task,
        lists,
        missing,
        missingValues,
        scale,
        schema);
  }
}
