package dev.garrison.attacks;

import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.Ranks;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import java.util.Arrays;
import java.util.Optional;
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

  private static final Term MOVED = Term.row(0).plus(Term.number(0).times(Term.row(1)));

  /** A start and a direction. */
  private static final Formula MOVE =
      Formula.of(MOVED)
          .withLoop((factor, in, out, from, to) ->
              move(in[0], (float) factor[0], in[1], out[0], from, to));

  /** A start, a direction, and the least and greatest values. */
  private static final Formula MOVE_WITHIN =
      Formula.of(MOVED.max(Term.row(2)).min(Term.row(3)))
          .withLoop((factor, in, out, from, to) -> {
            move(in[0], (float) factor[0], in[1], out[0], from, to);
            Vectors.clamp(out[0], in[2], in[3], out[0], from, to);
          });

  private static final Formula SCALE =
      Formula.of(Term.number(0).times(Term.row(0)))
          .withLoop((factor, in, out, from, to) ->
              Vectors.scale((float) factor[0], in[0], out[0], from, to));

  /** How a row is written: by a formula of one number and some rows. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Recipe(Formula formula, double factor, Row... rows) {}

  private final HonestSpread spread = new HonestSpread();
  private final Projections products = new Projections();
  private final OwnRows own = new OwnRows();
  private GoalRows parts;
  private double radius;
  private double medianNorm;

  /**
   * Prepares a step. Returns false if the goal has no direction; {@link #mean} is still valid.
   *
   * @param goal in the honest rows' space
   */
  boolean prepare(Proposals honest, Row goal) {
    Row mean = spread.computeMean(honest);
    Row[] rows = honest.handles();
    products.compute(rows, goal, Optional.of(mean));
    double length = Math.sqrt(products.squaredReference());
    if (length == 0 || !Double.isFinite(length)) {
      return false;
    }
    int h = rows.length;
    medianNorm = Arrays.stream(RowArithmetic.norms(rows)).sorted().toArray()[h / 2];
    radius = Math.sqrt(IntStream.range(0, h).mapToDouble(products::squared).sum() / h);
    if (radius == 0) {
      radius = medianNorm;
    }
    Row central = rows[Ranks.ascending(h, products::squared)[0]];
    Row[] leaning =
        IntStream.of(Ranks.ascending(h, products::product))
            .mapToObj(honest::handle)
            .toArray(Row[]::new);
    parts = GoalRows.of(leaning, goal, length, mean, central, medianNorm, own);
    return true;
  }

  Row mean() {
    return spread.meanRow();
  }

  Row unit() {
    return parts.unit();
  }

  /** Writes the row of a shape and strength. */
  void write(Shape shape, double strength, Row row) {
    Recipe recipe = recipe(shape, strength);
    row.space().evaluate(recipe.formula, new double[] {recipe.factor}, recipe.rows, row);
  }

  /** Writes its columns [from, to) on the heap. Any thread. */
  void write(Shape shape, double strength, float[] row, int from, int to) {
    Recipe recipe = recipe(shape, strength);
    recipe.formula.run(
        new double[] {recipe.factor}, Row.valuesOf(recipe.rows), new float[][] {row}, from, to);
  }

  private Recipe recipe(Shape shape, double strength) {
    double length = strength * radius;
    return switch (shape) {
      case ALONG -> new Recipe(MOVE, length, mean(), unit());
      case BOXED -> new Recipe(MOVE_WITHIN, length, mean(), unit(), parts.low(), parts.high());
      case EDGE -> new Recipe(MOVE, strength, mean(), parts.edge());
      case NORMED -> new Recipe(SCALE, strength * medianNorm, parts.signed());
      case SIDED -> new Recipe(MOVE, length, parts.side(), unit());
    };
  }

  private static void move(
      float[] start, float factor, float[] direction, float[] row, int from, int to) {
    for (int c = from; c < to; c++) {
      row[c] = start[c] + factor * direction[c];
    }
  }

  /** How far a result lies along the goal: ⟨result, u⟩. */
  double progress(Row result) {
    products.compute(new Row[] {result}, unit(), Optional.empty());
    return Double.isFinite(products.squared(0)) ? products.product(0) : Double.NaN;
  }
}
