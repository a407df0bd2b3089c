package dev.garrison.cluster.update;

import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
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
    return this::compute;
  }

  /** Writes the gradient to the request's row, and returns the loss. */
  public float compute(GradientRequest request, Samples samples, RandomSource random) {
    Seed dropout = random.seed().derive("step", request.number());
    float[] loss = new float[1];
    samples.read(
        request,
        (batch, count) ->
            loss[0] =
                request
                    .lane()
                    .gradient(
                        request.parameters(), batch, dropout, request.row(), request.averages()));
    return loss[0];
  }
}
