package dev.garrison.data.sources;

import dev.garrison.core.Batch;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Holds each source's magnitudes in the columns that can have a unit. Not thread-safe. */
final class NumericColumns {
  /** A larger source is sampled. */
  static final int MAX_ROWS = 2000;

  /** A column of numbers, with its position among a row's cells, and among the inputs or -1. */
  record Quantity(String name, int cell, int input, Scaling scaling) {
    boolean isLabel() {
      return input < 0;
    }
  }

  private final Dataset data;
  private final Batch batch;
  private final List<Quantity> quantities = new ArrayList<>();
  private final List<List<Magnitude>> bySource;
  private final List<UnitCheck> checks;

  NumericColumns(Dataset data, int[][] rows) {
    this.data = data;
    batch = new Batch(data.shape(), 1);
    List<Column> columns = columns(data);
    int offset = 0;
    for (int k = 0; k < columns.size(); k++) {
      if (columns.get(k) instanceof Column.Numeric column && !column.date()) {
        quantities.add(new Quantity(column.name(), k, offset, column.scaling()));
      }
      offset += columns.get(k).width();
    }
    if (data.schema().label() instanceof Label.Value label) {
      quantities.add(new Quantity(label.name(), columns.size(), -1, label.scaling()));
    }
    bySource = Stream.of(rows).map(this::magnitudes).toList();
    checks =
        IntStream.range(0, quantities.size())
            .mapToObj(k -> new UnitCheck(bySource.stream().map(own -> own.get(k)).toList()))
            .toList();
  }

  static List<Column> columns(Dataset data) {
    return data.schema().inputs() instanceof TableInputs table
        ? table.columns()
        : IntStream.range(0, data.shape().input().size() == 1 ? data.shape().features() : 0)
            .<Column>mapToObj(k -> new Column.Numeric(Integer.toString(k), false, Scaling.NONE, 0))
            .toList();
  }

  /** Returns a row's unscaled cells. Those of an array are decoded, with exact zeros. */
  double[] cells(int row) {
    Optional<double[]> stored = data.cells(row);
    if (stored.isPresent()) {
      return stored.get();
    }
    data.read(row, batch, 0);
    double[] cells = new double[batch.inputs().length + 1];
    for (Quantity column : quantities) {
      float value = column.isLabel() ? batch.targets()[0] : batch.inputs()[column.input()];
      cells[column.cell()] =
          value == column.scaling().apply(0) ? 0 : column.scaling().invert(value);
    }
    return cells;
  }

  /** Returns an input as the reference model sees it, and 0 for a missing one. */
  double scaled(int row, Quantity column) {
    return ReferenceFeatures.boundedInput(column.scaling().apply(cells(row)[column.cell()]));
  }

  /** Returns the magnitude of some rows in each of the {@link #quantities}. */
  List<Magnitude> magnitudes(int[] rows) {
    List<double[]> sample =
        IntStream.of(ReferenceModel.sample(rows, MAX_ROWS)).mapToObj(this::cells).toList();
    return quantities.stream()
        .map(column -> Magnitude.of(sample.stream().mapToDouble(cells -> cells[column.cell()])))
        .toList();
  }

  /** Returns the inputs that are numbers, and then a regression's label. */
  List<Quantity> quantities() {
    return quantities;
  }

  List<Magnitude> of(int source) {
    return bySource.get(source);
  }

  UnitCheck check(int column) {
    return checks.get(column);
  }

  /** Returns the sources that are grossly off in any column. */
  BitSet inOtherUnits() {
    BitSet sources = new BitSet();
    for (int source = 0; source < bySource.size(); source++) {
      List<Magnitude> own = of(source);
      sources.set(
          source, IntStream.range(0, own.size()).anyMatch(k -> check(k).isGross(own.get(k))));
    }
    return sources;
  }
}
