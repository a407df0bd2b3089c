package dev.garrison.aggregators.space;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.aggregators.kernels.CentreDistances;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.RowGram;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Spares;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.kernels.WeightedSums;
import java.util.Arrays;
import java.util.Optional;

/** Java's arrays, on which the kernels work in the caller's fork-join pool. */
enum HeapSpace implements RowSpace {
  INSTANCE;

  private static final Spares<RowGram> GRAMS = new Spares<>(RowGram::new);

  @Override
  public Row take(int dimension) {
    return Row.of(new float[dimension]);
  }

  @Override
  public void give(Row row) {}

  @Override
  public boolean[] finite(Row... rows) {
    boolean[] finite = new boolean[rows.length];
    ColumnBlocks.forEach(
        rows.length, 1, (i, next, block) -> finite[i] = Vectors.allFinite(rows[i].values()));
    return finite;
  }

  @Override
  public double[] squaredNorms(Row... rows) {
    return RowNorms.squared(Row.valuesOf(rows));
  }

  @Override
  public double dot(Row first, Row second) {
    int dimension = Lengths.check(new Row[] {first, second});
    return Vectors.dot(first.values(), second.values(), 0, dimension);
  }

  @Override
  public double[] squaredDistances(Row[] rows, Row centre) {
    Lengths.check(rows, centre);
    return CentreDistances.squared(Row.valuesOf(rows), centre.values());
  }

  @Override
  public double[][] squaredDistances(Row[] rows) {
    Lengths.check(rows);
    PairwiseDistances distances = new PairwiseDistances();
    distances.compute(Row.valuesOf(rows));
    double[][] squared = new double[rows.length][rows.length];
    for (int i = 0; i < rows.length; i++) {
      for (int j = 0; j < rows.length; j++) {
        if (!distances.isFinite(i) || !distances.isFinite(j)) {
          squared[i][j] = Double.NaN;
        } else if (i != j) {
          squared[i][j] = distances.squared(i, j);
        }
      }
    }
    return squared;
  }

  @Override
  public double[][] products(Row[] rows, Optional<Row> centre) {
    Lengths.check(rows, centre.stream().toArray(Row[]::new));
    return GRAMS.lend(gram -> {
      gram.compute(Row.valuesOf(rows), centre.map(Row::values).orElse(null));
      double[][] products = new double[rows.length][rows.length];
      for (int i = 0; i < rows.length; i++) {
        for (int j = 0; j < rows.length; j++) {
          products[i][j] = gram.get(i, j);
        }
      }
      return products;
    });
  }

  @Override
  public float[][] gather(Row[] rows, int[] columns) {
    float[][] gathered = new float[rows.length][columns.length];
    for (int i = 0; i < rows.length; i++) {
      float[] values = rows[i].values();
      for (int k = 0; k < columns.length; k++) {
        gathered[i][k] = values[columns[k]];
      }
    }
    return gathered;
  }

  @Override
  public void sum(double[] weights, Row[] rows, Row out) {
    Lengths.check(rows, out);
    Lengths.checkWeights(weights, rows);
    WeightedSums.sum(weights, Row.valuesOf(rows), writable(out));
  }

  @Override
  public void mean(Row[] rows, Row out) {
    Lengths.check(rows, out);
    RowMeans.mean(Row.valuesOf(rows), writable(out));
  }

  @Override
  public void scale(double factor, Row row, Row out) {
    ColumnBlocks.forEach(
        Lengths.check(new Row[] {row, out}), Vectors.scaling(factor, row.values(), writable(out)));
  }

  @Override
  public void addScaled(float factor, Row row, Row to) {
    Lengths.check(new Row[] {row, to});
    Vectors.axpy(factor, row.values(), writable(to));
  }

  @Override
  public void columns(ColumnStatistic statistic, Row[] rows, int f, Row out) {
    int dimension = Lengths.check(rows, out);
    Lengths.checkTrim(f, rows);
    float[][] values = Row.valuesOf(rows);
    float[] result = writable(out);
    if (statistic == ColumnStatistic.MEAN) {
      ColumnBlocks.forEach(
          dimension, (from, to, block) -> RowMeans.meanOfFinite(values, from, to, 0, result));
    } else {
      ColumnSorters.shared(statistic).combine(values, f, result);
    }
  }

  @Override
  public void evaluate(Formula formula, double[] numbers, Row[] rows, Row... out) {
    formula.check(numbers, rows, out);
    float[][] values = Row.valuesOf(rows);
    float[][] results = Arrays.stream(out).map(HeapSpace::writable).toArray(float[][]::new);
    ColumnBlocks.forEach(
        values[0].length, (from, to, block) -> formula.run(numbers, values, results, from, to));
  }

  @Override
  public double[] totals(Formula formula, double[] numbers, Row... rows) {
    formula.check(numbers, rows);
    float[][] values = Row.valuesOf(rows);
    double[][] parts = new double[ColumnBlocks.count(values[0].length, ColumnBlocks.COLUMNS)][];
    ColumnBlocks.forEach(
        values[0].length,
        ColumnBlocks.COLUMNS,
        (from, to, block) ->
            parts[block] =
                formula.interpreters.lend(
                    interpreter -> interpreter.totals(numbers, values, from, to)));
    double[] totals = new double[formula.results().size()];
    for (double[] part : parts) {
      Arrays.setAll(totals, r -> totals[r] + part[r]);
    }
    return totals;
  }

  @Override
  public void scoped(Runnable work) {
    work.run();
  }

  @Override
  public void keepArrayWrites(Row row) {}

  @Override
  public void reportingCopies(Object part, Runnable work) {
    work.run();
  }

  private static float[] writable(Row row) {
    checkArgument(row instanceof HeapRow, "out: is a device's row, so call that row's space");
    return row.values();
  }
}
