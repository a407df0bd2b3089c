package dev.garrison.experiments.internal.sources;

import dev.garrison.core.Batch;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Holds each source's magnitudes in the columns that can have a unit. Immutable. */
final class NumericColumns {
  /** A larger source is sampled. */
  private static final int MAX_ROWS = 2000;

  private final List<String> names = new ArrayList<>();
  private final List<List<Magnitude>> bySource = new ArrayList<>();

  NumericColumns(Dataset data, int[][] rows) {
    Schema schema = data.schema();
    List<ToDoubleFunction<Batch>> decoders = new ArrayList<>();
    List<Integer> positions = new ArrayList<>();
    List<Column> columns = columns(data);
    int offset = 0;
    for (int k = 0; k < columns.size(); k++) {
      if (columns.get(k) instanceof Column.Numeric column && !column.date()) {
        int input = offset;
        names.add(column.name());
        positions.add(k);
        decoders.add(batch -> unscaled(column.scaling(), batch.inputs()[input]));
      }
      offset += columns.get(k).width();
    }
    if (schema.label() instanceof Label.Value label) {
      names.add(label.name());
      positions.add(columns.size());
      decoders.add(batch -> unscaled(label.scaling(), batch.targets()[0]));
    }
    Batch batch = new Batch(data.shape(), 1);
    for (int[] own : rows) {
      List<DoubleStream.Builder> values =
          Stream.generate(DoubleStream::builder).limit(names.size()).toList();
      for (int row : ReferenceModel.sample(own, MAX_ROWS)) {
        Optional<double[]> cells = data.cells(row);
        if (cells.isEmpty()) {
          data.read(row, batch, 0);
        }
        for (int k = 0; k < names.size(); k++) {
          values
              .get(k)
              .add(
                  cells.isPresent()
                      ? cells.get()[positions.get(k)]
                      : decoders.get(k).applyAsDouble(batch));
        }
      }
      bySource.add(values.stream().map(column -> Magnitude.of(column.build())).toList());
    }
  }

  /**
   * Undoes a scaling for arrays, which keep no cells. A zero comes back without a rounding error.
   */
  private static double unscaled(Scaling scaling, float value) {
    return value == scaling.apply(0) ? 0 : scaling.invert(value);
  }

  private static List<Column> columns(Dataset data) {
    return data.schema().inputs() instanceof TableInputs table
        ? table.columns()
        : IntStream.range(0, data.shape().input().size() == 1 ? data.shape().features() : 0)
            .<Column>mapToObj(k -> new Column.Numeric(Integer.toString(k), false, Scaling.NONE, 0))
            .toList();
  }

  List<String> names() {
    return names;
  }

  List<Magnitude> of(int source) {
    return bySource.get(source);
  }

  /** Returns the sources that are grossly off in any column. */
  BitSet inOtherUnits() {
    BitSet sources = new BitSet();
    for (int k = 0; k < names.size(); k++) {
      int column = k;
      UnitCheck check = new UnitCheck(bySource.stream().map(own -> own.get(column)).toList());
      IntStream.range(0, bySource.size()).filter(check::isGross).forEach(sources::set);
    }
    return sources;
  }
}
