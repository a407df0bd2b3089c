package dev.garrison.cluster.update;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.experiments.privacy.PrivacyBounds;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The gradient of DP-SGD: the sum of the examples' clipped gradients, plus Gaussian noise of
 * deviation σC, divided by a public number.
 *
 * <p>The noised sum is rounded to the largest power of two up to σC/1024, so that its low bits tell
 * nothing about the exact sum. Regularization depends on no example, and is added last.
 *
 * <p>Source: Abadi et al. 2016, Deep Learning with Differential Privacy.
 *
 * @param clip C
 * @param noise σ
 * @param divisor never a count of the examples
 */
@Plugin(name = PrivateGradient.NAME, summary = "clips each example's gradient, and adds noise")
public record PrivateGradient(
    @Arg(name = "clip", help = "maximum norm of an example's gradient") double clip,
    @Arg(name = "noise", help = "standard deviation, as a multiple of clip") double noise,
    @Arg(name = "divisor", min = 1e-6, max = 1e9, help = "of the noised sum") double divisor)
    implements GradientStage {
  static final String NAME = "private-gradient";

  /** Checks the ranges. */
  public PrivateGradient {
    PrivacyBounds.clip(clip);
    PrivacyBounds.noise(noise);
  }

  @Override
  public Stage.Randomness randomness() {
    return Stage.Randomness.SECRET;
  }

  /** Returns the sample's mean loss, which is not private; 0 for an empty sample. */
  @Override
  public GradientStage.Computation open(Supplier<float[]> logShares) {
    return this::compute;
  }

  /** Writes the gradient to the request's row, and returns the loss. */
  public float compute(GradientRequest request, Samples samples, RandomSource source) {
    RandomGenerator random = source.generator(request.number());
    double[] sum = request.zeros().get();
    double[] losses = {0};
    int[] examples = {0};
    samples.read(
        request,
        (batch, count) -> {
          losses[0] +=
              request
                  .lane()
                  .addClipped(
                      request.parameters(), batch, count, new Seed(random.nextLong()), clip, sum);
          examples[0] += count;
        });
    addNoise(sum, random, request.row());
    request.lane().addPenalty(request.parameters(), request.row());
    return (float) (losses[0] / Math.max(1, examples[0]));
  }

  private void addNoise(double[] sum, RandomGenerator random, float[] row) {
    double deviation = noise * clip;
    double grid = Math.scalb(1.0, Math.getExponent(deviation / 1024));
    double perGrid = 1 / grid;
    double unit = grid / divisor;
    for (int k = 0; k < row.length; k++) {
      // Adding zero removes the sign of −0, which would tell more than the grid does
      row[k] =
          (float) (Math.rint((sum[k] + deviation * Gaussian.next(random)) * perGrid) * unit + 0.0);
    }
  }
}
