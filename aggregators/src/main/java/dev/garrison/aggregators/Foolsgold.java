package dev.garrison.aggregators;

import com.google.common.primitives.Doubles;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowGram;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Gives little weight to workers whose histories point the same way.
 *
 * <p>Shapes: n rows of length d. Formula: c_ij is the cosine of the sums of all that workers i and
 * j have sent, v_i = max_j c_ij. Where v_i &lt; v_j, c_ij is multiplied by v_i / v_j. With s_i = 1
 * − max_j c_ij, scaled to a maximum of 1, row i weighs ln(s_i / (1 − s_i)) + ½, kept in [0, 1]. If
 * all weights are 0, so is the result. Here j runs over all N workers that ever sent a row, so a
 * sybil that is sampled alone still meets its like. Only those present set the scale of s, or one
 * that has left could take all weight.
 *
 * <p>Requirement: n ≥ 2. Honest workers with similar data lose their weight. A row that is not
 * finite is excluded and spends one of the f; too few others give a {@link
 * NotEnoughProposalsException}.
 *
 * <p>Guarantee: none. A single attacker passes.
 *
 * <p>Inputs are not modified. One call at a time. Cost: d·n·N + N² operations; a state of N·d
 * floats.
 *
 * <p>Paper: Fung et al. 2020, The Limitations of Federated Learning in Sybil Settings, RAID.
 */
@Plugin(
    name = "foolsgold",
    summary = "little weight for workers with similar histories; catches sybils only, no guarantee",
    paper = "Fung et al. 2020, The Limitations of Federated Learning in Sybil Settings, RAID")
@Requires(perF = 0, plus = 2)
public final class Foolsgold implements Aggregator, Stateful {
  private final FiniteRows rows;
  private final boolean normalize;
  private final WorkerRows sums = new WorkerRows();
  private final RowGram gram = new RowGram();
  private final HistoryCosines kept = new HistoryCosines();

  private interface Cosines {
    double of(int i, int j);
  }

  /** The declared f plays no part. */
  public Foolsgold(
      Cohort cohort,
      @Arg(
              name = "normalize",
              value = "true",
              help = "divide by the sum of the weights; the original does not")
          boolean normalize) {
    this.rows = new FiniteRows(Foolsgold.class, cohort);
    this.normalize = normalize;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    rows.selectFinite(proposals);
    float[][] histories = new float[rows.count()][];
    for (int i = 0; i < histories.length; i++) {
      float[] sum = sums.of(proposals.worker(rows.index(i)), out.length);
      float[] row = rows.row(i);
      ColumnBlocks.forEach(sum.length, (from, to, block) -> add(row, sum, from, to));
      histories[i] = sum;
    }
    double[] weights = weights(proposals, histories);
    double total = normalize ? Arrays.stream(weights).sum() : 1;
    for (int i = 0; i < weights.length; i++) {
      if (weights[i] == 0) {
        rows.exclude(i);
      } else {
        weights[i] /= total;
      }
    }
    rows.sum(weights, Row.of(out));
  }

  private static void add(float[] row, float[] sum, int from, int to) {
    Vectors.axpy(1, row, sum, from, to);
    if (!Vectors.allFinite(sum, from, to)) {
      for (int c = from; c < to; c++) {
        sum[c] = Vectors.saturated(sum[c]);
      }
    }
  }

  /** The weights of the finite rows, whose histories are given. */
  private double[] weights(Proposals proposals, float[][] histories) {
    Map<Integer, float[]> all = sums.all();
    if (IntStream.range(0, proposals.count()).map(proposals::worker).filter(sums::has).count()
        == all.size()) {
      // Nobody is absent, so every product is new
      kept.clear();
      gram.compute(histories);
      return weights(IntStream.range(0, histories.length), histories.length, gram::cosine);
    }
    int[] present =
        IntStream.range(0, rows.count()).map(rows::index).map(proposals::worker).toArray();
    kept.update(all, present);
    return weights(IntStream.of(present).map(kept::position), all.size(), kept::cosine);
  }

  /** The weights of some of n histories. */
  private static double[] weights(IntStream present, int n, Cosines cosines) {
    double[] nearest =
        IntStream.range(0, n).mapToDouble(i -> similarity(i, n, cosines, j -> 1) + 1e-5).toArray();
    // Copies have a cosine of 1 only up to rounding, which must not decide between them
    double[] own =
        present
            .mapToDouble(
                i -> 1 - similarity(i, n, cosines, j -> Math.min(1, nearest[i] / nearest[j])))
            .map(s -> s < 1e-12 ? 0 : s)
            .toArray();
    double greatest = Doubles.max(own);
    return Arrays.stream(own)
        .map(s -> s == 0 ? 0 : Math.min(0.99, s / greatest))
        .map(s -> Doubles.constrainToRange(StrictMath.log(s / (1 - s)) + 0.5, 0, 1))
        .toArray();
  }

  private static double similarity(int i, int n, Cosines cosines, IntToDoubleFunction pardon) {
    return IntStream.range(0, n)
        .mapToDouble(j -> j == i ? 0 : cosines.of(i, j) * pardon.applyAsDouble(j))
        .max()
        .orElseThrow();
  }

  @Override
  public long keptVectors(int workers) {
    return workers;
  }

  @Override
  public Map<String, float[]> state() {
    return sums.state();
  }

  @Override
  public void restore(Map<String, float[]> state) {
    sums.restore(state);
    kept.clear();
  }

  @Override
  public void forget(int worker) {
    sums.forget(worker);
  }
}
