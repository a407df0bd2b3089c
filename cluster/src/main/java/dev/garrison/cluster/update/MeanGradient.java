package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import java.util.function.Supplier;

/** Computes the gradient of a batch's mean loss. */
@Plugin(name = "gradient", summary = "the gradient of a batch's mean loss")
public record MeanGradient() implements GradientStage {

  @Override
  public Stage.Randomness randomness() {
    return Stage.Randomness.SEEDED;
  }

  @Override
  public GradientStage.Computation open(Supplier<float[]> logShares) {
    return new BatchComputation(new float[0]);
  }
}
