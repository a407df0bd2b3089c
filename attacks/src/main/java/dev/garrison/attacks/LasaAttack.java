package dev.garrison.attacks;

import com.google.common.math.Quantiles;
import dev.garrison.aggregators.kernels.LargestValues;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * Opposes the mean with a row whose layers have the usual norms, as the rule lasa wants them.
 *
 * <p>Formula, with the honest mean μ and deviation σ: −sign μ times 1.5 on the coordinates that are
 * most often among an honest row's largest 70%, and times Φ⁻¹(1 − b/2n) elsewhere. Each weight is
 * then scaled to its median honest norm. Ties: the lower index. All forged rows are the same. One
 * call at a time.
 *
 * <p>It has no paper; FL-Byzantine-Library has the idea.
 */
@Plugin(
    name = "lasa-attack",
    aliases = "lasa",
    summary = "against the mean's signs, with the usual norm in every layer")
public final class LasaAttack implements ColludingAttack {
  private static final double SMALL = 0.3;
  private static final float BOLD = 1.5f;
  private final ParameterRanges ranges;
  private final double large;
  private final HonestSpread spread = HonestSpread.inArrays();
  private float[] counts = {};

  /** The ranges are the model's weights. */
  public LasaAttack(
      ParameterRanges ranges,
      @Arg(
              name = "large",
              value = "0.01",
              min = 0,
              max = 1,
              help = "share of the coordinates that get 1.5")
          double large) {
    this.ranges = ranges;
    this.large = large;
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    float[][] honest = view.honest().rows();
    float[] row = forged[0];
    int d = row.length;
    spread.computeMean(view.honest());
    counts = Vectors.sized(counts, d);
    Arrays.fill(counts, 0);
    for (float[] one : honest) {
      LargestValues.find(one, d - (int) (SMALL * d), c -> counts[c]++);
    }
    Arrays.fill(row, (float) NormalQuantile.of(1 - forged.length / (2.0 * view.cohort().n())));
    LargestValues.find(counts, (int) (large * d), c -> row[c] = BOLD);
    for (int c = 0; c < d; c++) {
      row[c] *= -Math.signum(spread.mean()[c]);
    }
    for (ParameterRanges.Span span : ranges.of(d)) {
      double usual =
          Quantiles.median()
              .compute(Arrays.stream(honest).mapToDouble(one -> norm(one, span)).toArray());
      double own = norm(row, span);
      Vectors.scale(own == 0 ? 0 : (float) (usual / own), row, row, span.from(), span.to());
    }
    ForgedRows.copyFirst(Row.ofEach(forged));
  }

  private static double norm(float[] row, ParameterRanges.Span span) {
    return Math.sqrt(Vectors.dot(row, row, span.from(), span.to()));
  }
}
