package dev.garrison.results.votes;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.math.StatsAccumulator;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table's rows in one worker's own scaling. It starts from the unscaled cells, because liars may
 * have shifted the shared schema, whose rounding would then reach the worker's model. Immutable.
 *
 * @param rows encoded by the shared schema
 * @param schema the worker's, with the same columns
 */
record RescaledRows(Dataset rows, Schema shared, Schema schema) implements Dataset {
  /** The shared schema with the means and deviations of some rows. Only tables have their own. */
  static Schema fit(Dataset rows, Schema shared) {
    if (!(shared.inputs() instanceof TableInputs table)) {
      return shared;
    }
    RescaledRows source = new RescaledRows(rows, shared, shared);
    int count = table.columns().size();
    List<StatsAccumulator> values =
        Stream.generate(StatsAccumulator::new).limit(count + 1L).toList();
    Batch batch = new Batch(rows.shape(), 1);
    for (int index = 0; index < rows.size(); index++) {
      double[] cells = source.numbers(index, batch, 0);
      for (int k = 0; k < count; k++) {
        if (!Double.isNaN(cells[k])) {
          values.get(k).add(cells[k]);
        }
      }
      if (shared.label() instanceof Label.Value) {
        values.get(count).add(source.label(index));
      }
    }
    boolean scaled =
        table.columns().stream()
            .anyMatch(column ->
                column instanceof Column.Numeric numeric
                    && !numeric.scaling().equals(Scaling.NONE));
    ImmutableList<Column> columns =
        IntStream.range(0, count)
            .mapToObj(k -> fitColumn(table.columns().get(k), values.get(k), scaled))
            .collect(toImmutableList());
    return new Schema(
        new TableInputs(columns, table.ignored(), table.missing(), table.notation()),
        fitLabel(shared.label(), values.get(count)));
  }

  private static Column fitColumn(Column column, StatsAccumulator values, boolean scaled) {
    if (!(column instanceof Column.Numeric numeric)) {
      return column;
    }
    double mean = values.count() == 0 ? 0 : values.mean();
    return new Column.Numeric(
        numeric.name(),
        numeric.date(),
        scaled ? standardizing(values).orElse(ConstantColumns.scaling(mean)) : Scaling.NONE,
        mean);
  }

  private static Label fitLabel(Label label, StatsAccumulator values) {
    return label instanceof Label.Value value && !value.scaling().equals(Scaling.NONE)
        ? new Label.Value(label.name(), standardizing(values).orElse(new Scaling(values.mean(), 1)))
        : label;
  }

  /** Empty for values that do not vary, or whose variance underflows or overflows. */
  private static Optional<Scaling> standardizing(StatsAccumulator values) {
    if (values.count() == 0 || ConstantColumns.areEqual(values.min(), values.max())) {
      return Optional.empty();
    }
    return Optional.of(values.populationStandardDeviation())
        .filter(deviation -> deviation > 0 && Double.isFinite(deviation))
        .map(deviation -> new Scaling(values.mean(), deviation));
  }

  private static List<Column> columns(Schema schema) {
    return ((TableInputs) schema.inputs()).columns();
  }

  /** Reads a row in the shared scaling, and returns its unscaled numbers by column. */
  private double[] numbers(int index, Batch batch, int slot) {
    rows.read(index, batch, slot);
    List<Column> columns = columns(shared);
    double[] cells =
        rows.cells(index).map(double[]::clone).orElseGet(() -> new double[columns.size()]);
    int at = slot * shape().features();
    for (int k = 0; k < columns.size(); k++) {
      // They differ where a trigger has replaced the cell, and for arrays, which keep no cells
      if (columns.get(k) instanceof Column.Numeric column
          && encoded(column, cells[k]) != batch.inputs()[at]) {
        cells[k] = column.scaling().invert(batch.inputs()[at]);
      }
      at += columns.get(k).width();
    }
    return cells;
  }

  private static float encoded(Column.Numeric column, double cell) {
    return column.scaling().apply(Double.isNaN(cell) ? column.fill() : cell);
  }

  private double label(int index) {
    return rows.cells(index)
        .map(cells -> cells[cells.length - 1])
        .orElseGet(() -> ((Label.Value) shared.label()).scaling().invert(rows.target(index)));
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    double[] cells = numbers(index, batch, slot);
    List<Column> columns = columns(schema);
    int at = slot * shape().features();
    for (int k = 0; k < columns.size(); k++) {
      if (columns.get(k) instanceof Column.Numeric column) {
        batch.inputs()[at] = encoded(column, cells[k]);
      }
      at += columns.get(k).width();
    }
    batch.targets()[slot] = target(index);
  }

  @Override
  public float target(int index) {
    return schema.label() instanceof Label.Value value
        ? value.scaling().apply(label(index))
        : rows.target(index);
  }

  @Override
  public SchemaAnnotations annotations() {
    return rows.annotations();
  }

  @Override
  public DataShape shape() {
    return rows.shape();
  }

  @Override
  public int size() {
    return rows.size();
  }
}
