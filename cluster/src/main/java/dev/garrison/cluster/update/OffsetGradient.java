package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import java.util.function.Supplier;

/**
 * Computes the gradient of a batch's mean loss, with the logarithms of the worker's class shares
 * added to the logits. The model then need not learn those shares, in which workers differ.
 *
 * <p>Source: Menon et al. 2021, Long-tail Learning via Logit Adjustment.
 */
@Plugin(
    name = "offset-gradient",
    summary = "the gradient with log class shares added to the logits")
public record OffsetGradient() implements GradientStage {

  @Override
  public Stage.Randomness randomness() {
    return Stage.Randomness.SEEDED;
  }

  @Override
  public GradientStage.Computation open(Supplier<float[]> logShares) {
    return new BatchComputation(logShares.get());
  }
}
