package dev.garrison.attacks;

import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Ranks;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The rows among which a {@link GoalSearch} chooses at one step. Each has a shape and a strength r.
 * Below, u is the unit goal, μ the honest mean, and s the honest rows' root mean square distance
 * from it. Keeps seven vectors; one thread at a time.
 */
final class GoalShapes {
  /** The shapes, each with the strengths that are tried first. */
  enum Shape {
    /** μ + r·s·u, which hides in the honest spread. */
    ALONG(0.9, 2, 0.4, 30),
    /** As {@link #ALONG}, but within the honest range of each coordinate. */
    BOXED(1.5, 5),
    /** The share r of the way from μ to the honest extreme on u's side, in each coordinate. */
    EDGE(1, 0.5),
    /** r times the median honest norm along u, with an honest row's signs where u is small. */
    NORMED(0.9, 2),
    /**
     * As {@link #ALONG} from the honest rows that lean toward u, so that the others look remote.
     */
    SIDED(0.4, 0.9);

    final ImmutableDoubleArray strengths;

    Shape(double... strengths) {
      this.strengths = ImmutableDoubleArray.copyOf(strengths);
    }
  }

  /** Scales an honest value down until only its sign matters. */
  private static final float TRACE = 1e-6f;

  private final HonestSpread spread = new HonestSpread();
  private final ReferenceProducts products = new ReferenceProducts();
  private float[] unit = {};
  private float[] low = {};
  private float[] high = {};
  private float[] edge = {};
  private float[] signed = {};
  private float[] side = {};
  private double radius;
  private double medianNorm;

  /** Prepares a step. Returns false if the goal has no direction; {@link #mean} is still valid. */
  boolean prepare(Proposals honest, float[] goal) {
    spread.computeMean(honest);
    float[][] rows = honest.rows();
    products.compute(rows, goal, mean());
    double length = Math.sqrt(products.squaredReference());
    if (length == 0 || !Double.isFinite(length)) {
      return false;
    }
    allocate(goal.length);
    int h = rows.length;
    medianNorm = Arrays.stream(RowNorms.of(rows)).sorted().toArray()[h / 2];
    radius = Math.sqrt(IntStream.range(0, h).mapToDouble(products::squared).sum() / h);
    if (radius == 0) {
      radius = medianNorm;
    }
    float[] central = rows[Ranks.ascending(h, products::squared)[0]];
    int[] leaning = Ranks.ascending(h, products::product);
    ColumnBlocks.forEach(
        goal.length,
        (from, to, block) -> {
          normalize(goal, 1 / length, from, to);
          findRange(rows, from, to);
          findEdge(from, to);
          borrowSigns(central, from, to);
          Arrays.fill(side, from, to, 0);
          for (int i = h / 2; i < h; i++) {
            Vectors.axpy(1f / (h - h / 2), rows[leaning[i]], side, from, to);
          }
        });
    return true;
  }

  private void allocate(int d) {
    if (unit.length != d) {
      unit = new float[d];
      low = new float[d];
      high = new float[d];
      edge = new float[d];
      signed = new float[d];
      side = new float[d];
    }
  }

  private void normalize(float[] goal, double inverse, int from, int to) {
    for (int c = from; c < to; c++) {
      unit[c] = (float) (goal[c] * inverse);
    }
  }

  private void findRange(float[][] rows, int from, int to) {
    System.arraycopy(rows[0], from, low, from, to - from);
    System.arraycopy(rows[0], from, high, from, to - from);
    for (int i = 1; i < rows.length; i++) {
      widen(low, high, rows[i], from, to);
    }
  }

  private void findEdge(int from, int to) {
    float[] mean = mean();
    // A branch on the sign would be mispredicted half of the time
    float[][] bySign = {high, low};
    for (int c = from; c < to; c++) {
      edge[c] = unit[c] == 0 ? 0 : bySign[Float.floatToRawIntBits(unit[c]) >>> 31][c] - mean[c];
    }
  }

  private static void widen(float[] low, float[] high, float[] row, int from, int to) {
    for (int c = from; c < to; c++) {
      low[c] = Math.min(low[c], row[c]);
      high[c] = Math.max(high[c], row[c]);
    }
  }

  private void borrowSigns(float[] row, int from, int to) {
    float small = (float) (0.5 / Math.sqrt(row.length));
    float trace = medianNorm > 0 ? (float) (TRACE / medianNorm) : 0;
    for (int c = from; c < to; c++) {
      signed[c] = Math.abs(unit[c]) > small ? unit[c] : trace * row[c];
    }
  }

  float[] mean() {
    return spread.mean();
  }

  float[] unit() {
    return unit;
  }

  /** Writes the row of a shape and strength. */
  void write(Shape shape, double strength, float[] row) {
    write(shape, strength, row, 0, row.length);
  }

  /** Writes its columns [from, to). Any thread. */
  void write(Shape shape, double strength, float[] row, int from, int to) {
    float length = (float) (strength * radius);
    switch (shape) {
      case ALONG -> move(mean(), length, unit, row, from, to);
      case BOXED -> {
        move(mean(), length, unit, row, from, to);
        Vectors.clamp(row, low, high, row, from, to);
      }
      case EDGE -> move(mean(), (float) strength, edge, row, from, to);
      case NORMED -> Vectors.scale((float) (strength * medianNorm), signed, row, from, to);
      case SIDED -> move(side, length, unit, row, from, to);
    }
  }

  private static void move(
      float[] start, float factor, float[] direction, float[] row, int from, int to) {
    for (int c = from; c < to; c++) {
      row[c] = start[c] + factor * direction[c];
    }
  }

  /** How far a result lies along the goal: ⟨result, u⟩. */
  double progress(float[] result) {
    products.compute(new float[][] {result}, unit);
    return Double.isFinite(products.squared(0)) ? products.product(0) : Double.NaN;
  }
}
