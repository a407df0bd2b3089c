package dev.garrison.aggregators;

import com.google.common.math.Quantiles;
import com.google.common.math.Stats;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.SparseLayers;
import dev.garrison.aggregators.kernels.WeightedSums;
import dev.garrison.core.Arg;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Filters the rows for each of the model's weights by itself, by length and by signs.
 *
 * <p>Shapes: n rows of length d. Formula: rows are clipped to the lower median of their norms. A
 * copy of each loses its smallest matrix entries. For each weight, a row is kept if its copy's norm
 * and share of positive signs are within λ deviations of their medians. If none is, all are. The
 * result is the mean of the kept rows.
 *
 * <p>Requirement: n ≥ 2f + 1. Ties between entries: the lower index stays. A row that is not finite
 * is excluded and spends one of the f; too few others give a {@link NotEnoughProposalsException}.
 *
 * <p>Guarantee: the output is no longer than the longest honest row. Its direction is not bounded.
 *
 * <p>Inputs are not modified. One call at a time. Cost: four readings of the rows, or seven if many
 * entries have one size; memory for n rows only if the copies are averaged.
 *
 * <p>Paper: Xu et al. 2025, Achieving Byzantine-Resilient Federated Learning via Layer-Adaptive
 * Sparsified Model Aggregation, WACV.
 */
@Plugin(
    name = "lasa",
    summary = "per layer, mean of the clipped proposals with usual norm and signs",
    paper =
        "Xu et al. 2025, Achieving Byzantine-Resilient Federated Learning via Layer-Adaptive Sparsified Model Aggregation, WACV")
@Requires(perF = 2, plus = 1)
public final class Lasa implements Aggregator {
  /** Which rows are averaged. */
  public enum Averaged {
    CLIPPED,
    SPARSE
  }

  private final FiniteRows rows;
  private final ParameterRanges ranges;
  private final double sparsity;
  private final double ofNorms;
  private final double ofSigns;
  private final Averaged averaged;
  private float[][] copies = {};

  /** At one deviation, the two checks drop about half of normally distributed honest rows. */
  public Lasa(
      Cohort cohort,
      ParameterRanges ranges,
      @Arg(
              name = "sparsity",
              value = "0.3",
              min = 0,
              max = 1,
              help = "share of the matrix entries that the checks ignore")
          double sparsity,
      @Arg(name = "lambda-n", value = "1", min = 0, help = "deviations that a norm may be off")
          double ofNorms,
      @Arg(
              name = "lambda-s",
              value = "1",
              min = 0,
              help = "deviations that a share of signs may be off")
          double ofSigns,
      @Arg(
              name = "average",
              value = "clipped",
              help = "sparse: average the copies, as the authors' code does")
          Averaged averaged) {
    this.rows = new FiniteRows(Lasa.class, cohort);
    this.ranges = ranges;
    this.sparsity = sparsity;
    this.ofNorms = ofNorms;
    this.ofSigns = ofSigns;
    this.averaged = averaged;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    double[] lengths = rows.selectByNorm(proposals);
    int n = lengths.length;
    double limit = Arrays.stream(lengths).sorted().toArray()[(n - 1) / 2];
    double[] factors =
        Arrays.stream(lengths).map(length -> length > limit ? limit / length : 1).toArray();
    List<ParameterRanges.Span> spans = ranges.of(out.length);
    boolean sparse = averaged == Averaged.SPARSE;
    if (sparse && (copies.length < n || copies[0].length != out.length)) {
      copies = new float[n][out.length];
    }
    SparseLayers.Layer[][] layers = new SparseLayers.Layer[n][];
    ColumnBlocks.forEach(
        n,
        1,
        (i, next, block) ->
            layers[i] =
                new SparseLayers()
                    .measure(rows.row(i), spans, sparsity, sparse ? copies[i] : null));
    float[][] terms = sparse ? Arrays.copyOf(copies, n) : rows.all();
    BitSet used = new BitSet();
    for (int s = 0; s < spans.size(); s++) {
      int[] kept = kept(layers, s, factors);
      double[] weights = new double[n];
      for (int i : kept) {
        used.set(i);
        weights[i] = factors[i] / kept.length;
      }
      WeightedSums.sum(weights, terms, spans.get(s).from(), spans.get(s).to(), out);
    }
    rows.excludeAllBut(used.stream().toArray());
  }

  private int[] kept(SparseLayers.Layer[][] layers, int span, double[] factors) {
    int n = factors.length;
    double[] lengths = new double[n];
    double[] purities = new double[n];
    for (int i = 0; i < n; i++) {
      SparseLayers.Layer layer = layers[i][span];
      lengths[i] = factors[i] * Math.sqrt(layer.squared());
      purities[i] = layer.signed() == 0 ? 0.5 : (double) layer.positive() / layer.signed();
    }
    int[] kept =
        IntStream.range(0, n)
            .filter(usual(lengths, ofNorms).and(usual(purities, ofSigns)))
            .toArray();
    return kept.length > 0 ? kept : IntStream.range(0, n).toArray();
  }

  /**
   * Rows clipped to one length differ by rounding, and two rows are exactly one deviation off:
   * neither may decide.
   */
  private static IntPredicate usual(double[] values, double lambda) {
    double median = Quantiles.median().compute(values);
    double deviation = Stats.of(values).populationStandardDeviation();
    return i ->
        deviation <= 1e-6 * median
            || Math.abs(values[i] - median) < (1 - 1e-9) * lambda * deviation;
  }
}
