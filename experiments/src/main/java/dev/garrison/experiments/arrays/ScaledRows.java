package dev.garrison.experiments.arrays;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ArrayDataset;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Optional;
import java.util.stream.IntStream;

/** A program's arrays, scaled by a schema as they are read. Immutable and thread-safe. */
final class ScaledRows implements Dataset {
  private final ArrayDataset raw;
  private final int[] rowNumbers;
  private final Schema schema;
  private final DataShape shape;

  /** The scaling of each column; empty if the inputs stay as they are. */
  private final Scaling[] columns;

  private final Scaling target;

  /** Selects some rows. Refuses arrays that the schema does not describe. */
  ScaledRows(ArrayDataset all, int[] rows, Schema schema) {
    this.schema = schema;
    rowNumbers = rows;
    raw = all.subset(rows).numberedBy(schema.label());
    shape = raw.shape();
    columns =
        schema.inputs() instanceof TableInputs table
            ? table.columns().stream()
                .filter(Column.Numeric.class::isInstance)
                .map(column -> ((Column.Numeric) column).scaling())
                .toArray(Scaling[]::new)
            : new Scaling[0];
    target = schema.label() instanceof Label.Value value ? value.scaling() : Scaling.NONE;
    boolean sameKind =
        raw.isTable()
            ? columns.length == shape.features()
            : schema.inputs() instanceof ArrayInputs array && array.channels().isEmpty();
    if (!sameKind || !shape.input().equals(schema.inputs().shape())) {
      throw new UserException(
          "%s rows of shape %s do not fit a model with %s inputs of shape %s; prepare all arrays alike"
              .formatted(
                  raw.isTable() ? "scaled" : "unscaled",
                  shape.input(),
                  columns.length > 0 ? "scaled" : "unscaled",
                  schema.inputs().shape()));
    }
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public Schema schema() {
    return schema;
  }

  @Override
  public int size() {
    return raw.size();
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    raw.read(index, batch, slot);
    for (int k = 0; k < columns.length; k++) {
      batch.inputs()[slot * columns.length + k] = columns[k].apply(raw.input(index, k));
    }
    for (int k = slot * shape.targets(); k < (slot + 1) * shape.targets(); k++) {
      batch.targets()[k] = target.apply(batch.targets()[k]);
    }
  }

  @Override
  public float target(int index) {
    return target.apply(raw.target(index));
  }

  @Override
  public Optional<String> source(int index) {
    return Optional.of(Integer.toString(rowNumbers[index]));
  }

  @Override
  public Optional<double[]> cells(int index) {
    return raw.isTable() && shape.targets() == 1
        ? Optional.of(
            IntStream.rangeClosed(0, columns.length)
                .mapToDouble(k -> k < columns.length ? raw.input(index, k) : raw.target(index))
                .toArray())
        : Optional.empty();
  }

  @Override
  public Optional<RowSources> rowSources() {
    return raw.rowSources();
  }

  @Override
  public DatasetFingerprint fingerprint() {
    return raw.fingerprint();
  }
}
