package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/**
 * Turns one forged row x into b rows that differ, and whose mean is still x.
 *
 * <p>Formula: row k is x + t·max(‖σ‖, ‖x − μ‖)·(e_k − ē)⊙σ/‖σ‖, for the separation t and the honest
 * mean μ and deviation σ. The e_k are fixed patterns of noise with variance 1, and ē is their mean.
 * At t = 1, two such rows are about as far apart as two honest ones, and a long row's offsets grow
 * with it, so that its angles to the others remain. The patterns are the same at every step, so the
 * attackers' histories differ too.
 *
 * <p>Not thread-safe. Keeps b + 3 vectors.
 */
final class SeparatedRows {
  /** Uniform noise in [−√3, √3) has variance 1. Unlike signs, it does not repeat in short rows. */
  private static final double NOISE_BOUND = Math.sqrt(3);

  /** For b attackers. It takes x, σ, ē and each e_k, with the two numbers of {@link #separate}. */
  private static final IntFunction<Formula> SEPARATED =
      RowArithmetic.byCount(b -> separated(b).withLoop(SeparatedRows::separateColumns));

  private static final int FIRST_PATTERN = 3;

  private final HonestSpread spread = new HonestSpread();
  private final List<FixedRow> patterns = new ArrayList<>();
  private final OwnRows own = new OwnRows();

  /** The patterns of this step's attackers, and their mean. */
  private List<Row> used = List.of();

  private Row meanPattern;
  private double radius;

  /** Prepares a step at which so many rows are forged. */
  void prepare(Proposals honest, int count) {
    spread.compute(honest);
    Row deviation = spread.deviationRow();
    radius = RowArithmetic.norms(deviation)[0];
    for (int rank = patterns.size(); rank < count; rank++) {
      patterns.add(pattern(rank));
    }
    List<Row> wanted = patterns.stream().limit(count).map(noise -> noise.like(deviation)).toList();
    if (!wanted.equals(used)) {
      used = wanted;
      meanPattern = own.get(0, deviation);
      RowArithmetic.clear(meanPattern);
      used.forEach(noise -> RowArithmetic.add(1f / count, noise, meanPattern));
    }
  }

  private static FixedRow pattern(int rank) {
    return new FixedRow(noise -> {
      SplittableRandom random = new SplittableRandom(rank);
      for (int c = 0; c < noise.length; c++) {
        noise[c] = (float) ((2 * random.nextDouble() - 1) * NOISE_BOUND);
      }
    });
  }

  /** Replaces all forged rows by rows around the first. */
  void separate(double separation, Row[] forged) {
    Row centre = forged[0];
    double distance = RowArithmetic.distances(spread.meanRow(), centre)[0];
    double length = separation * Math.max(radius, distance);
    // Where the honest rows agree, no coordinate hides an offset better than another
    double even = radius > 0 ? 0 : length / Math.sqrt(centre.dimension());
    double perDeviation = radius > 0 ? length / radius : 0;
    List<Row> rows = new ArrayList<>(List.of(centre, spread.deviationRow(), meanPattern));
    rows.addAll(used);
    centre
        .space()
        .evaluate(
            SEPARATED.apply(forged.length),
            new double[] {even, perDeviation},
            rows.toArray(Row[]::new),
            forged);
  }

  private static Formula separated(int b) {
    Term width = Term.number(0).plus(Term.number(1).times(Term.row(1)));
    List<Term> rows = new ArrayList<>();
    for (int k = 0; k < b; k++) {
      rows.add(Term.row(0).plus(width.times(Term.row(FIRST_PATTERN + k).minus(Term.row(2)))));
    }
    return Formula.of(rows);
  }

  private static void separateColumns(
      double[] numbers, float[][] rows, float[][] forged, int from, int to) {
    float even = (float) numbers[0];
    float perDeviation = (float) numbers[1];
    float[] centre = rows[0];
    float[] deviation = rows[1];
    float[] meanNoise = rows[2];
    // The first row is the centre of the others, so it comes last
    for (int k = forged.length - 1; k >= 0; k--) {
      float[] noise = rows[FIRST_PATTERN + k];
      float[] row = forged[k];
      for (int c = from; c < to; c++) {
        row[c] = centre[c] + (even + perDeviation * deviation[c]) * (noise[c] - meanNoise[c]);
      }
    }
  }
}
