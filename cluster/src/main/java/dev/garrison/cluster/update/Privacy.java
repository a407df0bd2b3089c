package dev.garrison.cluster.update;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.PluginSpec;

/**
 * The arguments of the two stages of DP-SGD.
 *
 * @param rate probability q with which each example is taken
 * @param noise the noise's standard deviation σ, as a multiple of the clipping norm
 * @param clip maximum norm C of one example's gradient
 * @param divisor a public number that the noised sum is divided by
 */
public record Privacy(double rate, double noise, double clip, double divisor) {
  /** The sampling stage and the gradient stage. */
  public ImmutableList<PluginSpec> stages() {
    return ImmutableList.of(
        PluginSpec.of(PoissonSample.NAME).set("rate", Double.toString(rate)),
        PluginSpec.of(PrivateGradient.NAME)
            .set("clip", Double.toString(clip))
            .set("noise", Double.toString(noise))
            .set("divisor", Double.toString(divisor)));
  }
}
