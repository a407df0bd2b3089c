package dev.garrison.experiments.arrays;

import com.google.common.collect.ImmutableList;
import com.google.common.math.StatsAccumulator;
import dev.garrison.data.tables.inference.SourceScaling;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.experiments.ArrayDataset;
import dev.garrison.experiments.npz.Standardization;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Fits a schema to a program's training rows. Columns are named by their positions. */
final class ArraySchema {
  private final ArrayDataset train;

  /** Keeps a few sources from distorting a scaling; empty if the rows have no sources. */
  private final Optional<SourceScaling> vote;

  ArraySchema(ArrayDataset train) {
    this.train = train;
    vote = train.rowSources().map(SourceScaling::new);
  }

  Schema schema() {
    if (!train.isTable()) {
      return train.schema();
    }
    ImmutableList<Column> columns =
        IntStream.range(0, train.shape().features())
            .mapToObj(k -> column(Integer.toString(k), row -> train.input(row, k)))
            .collect(ImmutableList.toImmutableList());
    return new Schema(
        new TableInputs(columns, ImmutableList.of(), TableInputs.Missing.REFUSE, Notation.USUAL),
        label());
  }

  private Label label() {
    Label label = train.schema().label();
    if (train.shape().isClassification() || train.shape().targets() > 1) {
      return label;
    }
    Column.Numeric values = column(label.name(), train::target);
    return new Label.Value(
        label.name(),
        ConstantColumns.includes(values) ? new Scaling(values.fill(), 1) : values.scaling());
  }

  private Column.Numeric column(String name, IntToDoubleFunction cells) {
    return vote.map(sources -> sources.confirm(cells, values -> fit(name, values)))
        .orElseGet(() -> fit(name, IntStream.range(0, train.size()).mapToDouble(cells).toArray()));
  }

  private static Column.Numeric fit(String name, double[] cells) {
    StatsAccumulator values = new StatsAccumulator();
    values.addAll(cells);
    return new Column.Numeric(name, false, Standardization.columnScaling(values), values.mean());
  }
}
