package dev.garrison.cluster.update;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;

/**
 * Nesterov's look-ahead: a worker keeps v ← βv + (1 − β)g, and sends βv + (1 − β)g with the new v.
 *
 * <p>Formula: the row is r = β²v + (1 − β²)g with the old v, and then v ← bv + (1 − b)r with b =
 * β/(1 + β). This is the same recurrence, arranged so that the new momentum depends only on the old
 * one and the row. A server that gets every row can thus compute the momentum's exact bits.
 *
 * @param beta in [0, 1)
 * @param floor values of a smaller magnitude become 0
 */
public record LookAhead(float beta, float floor) {
  /** Replaces an update with the row to send, and advances the momentum. */
  void apply(float[] update, float[] momentum) {
    Vectors.mix(beta * beta, momentum, update, floor, update);
    advance(momentum, update, momentum);
  }

  /** The same for the rows of a device. */
  void apply(Row update, Row momentum) {
    Mixtures.twice(beta * beta, beta / (1 + beta), floor, momentum, update);
  }

  /** Computes the momentum that follows a row. {@code next} may be either input. */
  public void advance(float[] momentum, float[] row, float[] next) {
    Vectors.mix(beta / (1 + beta), momentum, row, floor, next);
  }
}
