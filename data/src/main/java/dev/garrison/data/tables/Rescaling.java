package dev.garrison.data.tables;

import com.google.common.collect.Maps;
import dev.garrison.data.cells.DurationUnit;
import dev.garrison.data.drift.NumberDrift;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A model's schema in which the columns that clearly do not fit have a new table's scaling.
 *
 * @param columns the names of the rescaled columns, which may include the label
 */
public record Rescaling(Schema schema, SchemaAnnotations annotations, List<String> columns) {
  /**
   * Rescales the schema of a table's model.
   *
   * @param rows the new training rows, read by the model's schema
   * @param own the schema that the new table has by itself
   * @param ownUnits the units of that table's columns
   */
  public static Rescaling of(
      Schema model,
      SchemaAnnotations annotations,
      Dataset rows,
      Schema own,
      Map<String, String> ownUnits) {
    List<Column> columns = Matching.columnsAndLabel(model);
    Map<String, Column> byName = Maps.uniqueIndex(Matching.columnsAndLabel(own), Column::name);
    Map<String, String> units = new HashMap<>(annotations.units());
    List<String> rescaled = new ArrayList<>();
    for (int k = 0; k < columns.size(); k++) {
      String name = columns.get(k).name();
      String unit = ownUnits.get(name);
      if (columns.get(k) instanceof Column.Numeric before
          && byName.get(name) instanceof Column.Numeric now
          && before.date() == now.date()
          && !before.scaling().equals(Scaling.NONE)
          && !now.scaling().equals(Scaling.NONE)
          && !ConstantColumns.includes(before)
          && (rows.cells(0).isPresent()
                  ? driftOfCells(before, rows, k)
                  : driftOfMoments(before, now, conversion(unit, units.get(name))))
              .needsOwnScale()) {
        columns.set(k, now);
        rescaled.add(name);
        if (!now.date()) {
          units.compute(name, (column, earlier) -> unit);
        }
      }
    }
    TableInputs table = (TableInputs) model.inputs();
    int inputs = table.columns().size();
    return new Rescaling(
        new Schema(
            table.withColumns(columns.subList(0, inputs)),
            columns.size() > inputs && columns.get(inputs) instanceof Column.Numeric label
                ? new Label.Value(label.name(), label.scaling())
                : model.label()),
        annotations.withUnits(units),
        List.copyOf(rescaled));
  }

  private static NumberDrift driftOfCells(Column.Numeric column, Dataset rows, int position) {
    NumberDrift drift = new NumberDrift(column);
    for (int i = 0; i < rows.size(); i++) {
      double value = rows.cells(i).orElseThrow()[position];
      if (!Double.isNaN(value)) {
        drift.add(value);
      }
    }
    return drift;
  }

  /** Judges two values with the column's mean and deviation, since a server has no shard's rows. */
  private static NumberDrift driftOfMoments(
      Column.Numeric before, Column.Numeric now, double factor) {
    double mean = now.scaling().mean();
    double deviation = ConstantColumns.includes(now) ? 0 : now.scaling().deviation();
    // Zeros and ones have the variance p (1 - p), here with a margin for rounded moments
    boolean binary =
        Math.abs(deviation * deviation - mean * (1 - mean)) <= 0.02 * mean * (1 - mean);
    NumberDrift drift = new NumberDrift(before);
    drift.add(binary ? 0 : factor * (mean - deviation));
    drift.add(binary ? 1 : factor * (mean + deviation));
    return drift;
  }

  /** Returns the factor by which the reader converts durations, or 1 for other or null units. */
  private static double conversion(String from, String to) {
    return from == null || to == null
        ? 1
        : DurationUnit.named(from)
            .flatMap(unit -> DurationUnit.named(to).map(unit::in))
            .orElse(1.0);
  }
}
