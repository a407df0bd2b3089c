package dev.garrison.cluster.update;

import dev.garrison.attacks.LocalAttack;
import dev.garrison.core.Batch;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import java.util.List;
import java.util.function.Supplier;

/**
 * One gradient to compute, and the buffers for it.
 *
 * @param number counts the worker's gradients, from 0
 * @param parameters what to compute at
 * @param attacks poison the examples
 * @param lane computes
 * @param batch scratch space of the lane's size
 * @param zeros gives d zeros as scratch space
 * @param row receives the gradient
 * @param averages receives the batch's part in the running averages
 */
@SuppressWarnings("ArrayRecordComponent") // Buffers, which are never compared
public record GradientRequest(
    long number,
    Parameters parameters,
    List<LocalAttack> attacks,
    GradientComputer lane,
    Batch batch,
    Supplier<double[]> zeros,
    float[] row,
    float[] averages) {
  Batch poison(Batch examples) {
    attacks.forEach(attack -> attack.poison(number, examples));
    return examples;
  }
}
