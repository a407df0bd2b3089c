package dev.garrison.aggregators.space;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A device of plain loops. It hides its arrays, and notices the use of a freed vector. */
public final class LoopDevice implements Device<LoopDevice.Vector> {
  /** A hidden array. */
  public static final class Vector {
    private float[] values;

    private Vector(float[] values) {
      this.values = values;
    }

    private float[] values() {
      if (values == null) {
        throw new IllegalStateException("the vector was freed");
      }
      return values;
    }
  }

  /** Returns a new space, which logs nothing. */
  public static DeviceSpace<Vector> space() {
    return space(_ -> {});
  }

  /** Returns a new space. */
  public static DeviceSpace<Vector> space(Consumer<String> log) {
    return new DeviceSpace<>(new LoopDevice(), log);
  }

  @Override
  public Vector zeros(int dimension) {
    return new Vector(new float[dimension]);
  }

  @Override
  public Vector upload(float[] values) {
    return new Vector(values.clone());
  }

  @Override
  public void download(Vector vector, float[] values) {
    System.arraycopy(vector.values(), 0, values, 0, values.length);
  }

  @Override
  public void free(Vector vector) {
    var _ = vector.values();
    vector.values = null;
  }

  @Override
  public float[][] gather(List<Vector> vectors, int[] columns) {
    return RowSpace.heap().gather(Row.ofEach(arrays(vectors)), columns);
  }

  @Override
  public double[][] products(List<Vector> vectors, Optional<Vector> centre) {
    float[][] rows = arrays(vectors);
    float[] about = centre.map(Vector::values).orElse(new float[rows[0].length]);
    double[][] products = new double[rows.length][rows.length];
    for (int i = 0; i < rows.length; i++) {
      for (int j = 0; j < rows.length; j++) {
        for (int c = 0; c < about.length; c++) {
          products[i][j] += ((double) rows[i][c] - about[c]) * ((double) rows[j][c] - about[c]);
        }
      }
    }
    return products;
  }

  @Override
  public List<Vector> evaluate(Formula formula, double[] numbers, List<Vector> vectors) {
    float[][] rows = arrays(vectors);
    float[][] out = new float[formula.results().size()][rows[0].length];
    // Not the formula's own loop, so that tests compare the two
    var _ =
        formula.interpreters.lend(
            interpreter -> interpreter.write(numbers, rows, out, 0, rows[0].length));
    List<Vector> results = new ArrayList<>();
    for (float[] values : out) {
      results.add(new Vector(values));
    }
    return results;
  }

  @Override
  public double[] totals(Formula formula, double[] numbers, List<Vector> vectors) {
    return RowSpace.heap().totals(formula, numbers, Row.ofEach(arrays(vectors)));
  }

  private static float[][] arrays(List<Vector> vectors) {
    return vectors.stream().map(Vector::values).toArray(float[][]::new);
  }

  @Override
  public void close() {}
}
