package dev.garrison.cluster.update;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchGradient;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the gradient of a batch's mean loss.
 *
 * @param offsets added to each class's logit; of length 0 for none
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared
record BatchComputation(float[] offsets) implements GradientStage.Computation {
  @Override
  public float compute(GradientRequest request, Samples samples, RandomSource random) {
    Seed dropout = dropout(request, random);
    float[] loss = new float[1];
    samples.read(
        request,
        (batch, count) ->
            loss[0] =
                request.lane()
                    .gradients(
                        request.parameters(),
                        List.of(
                            new BatchGradient(
                                batch, offsets, dropout, request.row(), request.averages())))[0]);
    return loss[0];
  }

  /** Reads the batch, and leaves its gradient to the caller. The samples must be single batches. */
  BatchGradient prepare(GradientRequest request, Row out, Samples samples, RandomSource random) {
    Seed dropout = dropout(request, random);
    List<BatchGradient> read = new ArrayList<>(1);
    samples.read(
        request,
        (batch, count) ->
            read.add(new BatchGradient(batch, offsets, dropout, out, request.averages())));
    return read.getFirst();
  }

  private static Seed dropout(GradientRequest request, RandomSource random) {
    return random.seed().derive("step", request.number());
  }
}
