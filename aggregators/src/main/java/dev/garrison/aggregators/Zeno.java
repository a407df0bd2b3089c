package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * Trust by descent: the mean of the rows that lower the loss of the server's own examples most.
 *
 * <p>Shapes: n rows of length d in, one out. Formula: with the parameters x, the learning rate γ
 * and the trusted loss L, a row u has the score L(x) − L(x − γu) − ρ‖u‖²; the output is the mean of
 * the n − f rows of highest score. The paper draws new trusted examples at each step, whereas a run
 * keeps one batch.
 *
 * <p>Requirement: n ≥ f + 1, so most workers may lie, and the server's examples resemble the honest
 * workers'. Ties: the shorter row, then the lowest worker id. Rows with a non-finite entry are
 * excluded and each spends one of the f. A row whose loss is not finite ranks last. Rows not
 * averaged are excluded.
 *
 * <p>Guarantee: every averaged row scores at least as high as the worst honest one. Harm that the
 * trusted loss does not show, like a backdoor, is not bounded.
 *
 * <p>Inputs are not modified; one call at a time; two vectors are kept. Cost: n losses on the
 * trusted examples, and 5·n·d operations.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if too few finite rows came; {@link
 * IllegalArgumentException} if {@code out} does not fit or is a row.
 *
 * <p>Paper: Xie, Koyejo, Gupta, Zeno: Distributed Stochastic Gradient Descent with Suspicion-based
 * Fault-tolerance, ICML 2019.
 */
@Plugin(
    name = "zeno",
    summary = "mean of the n-f proposals that lower the server's own loss most",
    paper = "Xie et al. 2019, Zeno: Distributed SGD with Suspicion-based Fault-tolerance, ICML")
@Requires(perF = 1, plus = 1)
@KeepsOutliers(onlyAtZeroF = true)
public final class Zeno implements Aggregator {
  private final FiniteRows rows;
  private final ServerParameters server;
  private final TrustedGradient trusted;
  private final double rho;
  private float[] parameters = {};
  private float[] moved = {};

  /**
   * Builds the rule.
   *
   * @param cohort n ≥ f + 1
   * @param server gives x and γ
   * @param trusted gives L
   * @param rho ρ, finite and at least 0
   */
  public Zeno(
      Cohort cohort,
      ServerParameters server,
      TrustedGradient trusted,
      @Arg(name = "rho", value = "0.0005", min = 0, help = "penalty on a proposal's squared norm")
          double rho) {
    if (!Double.isFinite(rho) || rho < 0) {
      throw new IllegalArgumentException("zeno: needs a finite rho >= 0, got " + rho);
    }
    this.rows = new FiniteRows(Zeno.class, cohort);
    this.server = server;
    this.trusted = trusted;
    this.rho = rho;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    double[] lengths = rows.selectByNorm(proposals);
    if (parameters.length != out.length) {
      parameters = new float[out.length];
      moved = new float[out.length];
    }
    server.copyTo(parameters);
    // Rank by L(x) minus the score, since all rows share L(x).
    double[] costs = new double[rows.count()];
    for (int i = 0; i < costs.length; i++) {
      costs[i] = lossAfter(rows.row(i)) + rho * lengths[i] * lengths[i];
    }
    // If honest losses overflow too, the length still keeps huge rows out.
    Comparator<Integer> ranking =
        Comparator.<Integer>comparingDouble(i -> costs[i]).thenComparingDouble(i -> lengths[i]);
    int[] best =
        IntStream.range(0, costs.length)
            .boxed()
            .sorted(ranking)
            .limit(rows.count() - rows.f())
            .mapToInt(Integer::intValue)
            .toArray();
    rows.mean(best, Row.of(out));
  }

  /** Returns L(x − γ·row), or infinity if that point or its loss is not finite. */
  private double lossAfter(float[] row) {
    System.arraycopy(parameters, 0, moved, 0, moved.length);
    Vectors.axpy(-server.rate(), row, moved);
    if (!Vectors.allFinite(moved)) {
      return Double.POSITIVE_INFINITY;
    }
    float loss = trusted.loss(moved);
    return Float.isFinite(loss) ? loss : Double.POSITIVE_INFINITY;
  }
}
