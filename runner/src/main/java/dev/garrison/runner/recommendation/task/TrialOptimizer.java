package dev.garrison.runner.recommendation.task;

/** The run's update for a trial: a worker's momentum, and then Adam without its own. One thread. */
final class TrialOptimizer {
  private final double l1;
  private final double weightDecay;
  private final int decayed;
  private final double[] momentum;
  private final double[] squares;
  private final double[] updates;

  /** The last {@code undecayed} weights have no weight decay. */
  TrialOptimizer(Recipe recipe, int dimension, int undecayed) {
    l1 = recipe.l1();
    weightDecay = recipe.weightDecay();
    decayed = dimension - undecayed;
    momentum = new double[dimension];
    squares = new double[dimension];
    updates = new double[dimension];
  }

  /** Makes the update of a step, which counts from 1. */
  void step(float[] weights, float[] gradient, double rate, int step) {
    accumulate(weights, gradient);
    scale(rate * Math.sqrt(1 - StrictMath.pow(0.999, step)));
    subtract(weights);
  }

  private void accumulate(float[] weights, float[] gradient) {
    for (int k = 0; k < weights.length; k++) {
      momentum[k] += 0.1 * (gradient[k] + Math.copySign(l1, weights[k]) - momentum[k]);
      updates[k] = momentum[k] + (k < decayed ? weightDecay * weights[k] : 0);
    }
  }

  /** The compiler vectorizes the roots and quotients only in a loop without floats. */
  private void scale(double rate) {
    for (int k = 0; k < updates.length; k++) {
      squares[k] += 0.001 * (updates[k] * updates[k] - squares[k]);
      updates[k] = rate * updates[k] / (Math.sqrt(squares[k]) + 1e-6);
    }
  }

  private void subtract(float[] weights) {
    for (int k = 0; k < weights.length; k++) {
      weights[k] -= (float) updates[k];
    }
  }
}
