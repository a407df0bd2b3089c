package dev.garrison.runner.transport;

import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import java.util.OptionalDouble;

/** Evaluates parameters on the test examples. One thread at a time. */
public interface Evaluator extends AutoCloseable {
  /** The result when nobody could evaluate. It is not recorded, and is no divergence. */
  Evaluation UNSCORED = new Evaluation(Double.NaN, OptionalDouble.empty());

  /**
   * Whether a result is other than {@link #UNSCORED}, which a diverged regression's would equal.
   */
  @SuppressWarnings("ReferenceEquality")
  static boolean isScored(Evaluation result) {
    return result != UNSCORED;
  }

  /**
   * Evaluates and waits for the result.
   *
   * @param step number of the step, for messages
   * @param parameters not closed here
   */
  Evaluation evaluate(long step, Parameters parameters);

  @Override
  default void close() {}
}
