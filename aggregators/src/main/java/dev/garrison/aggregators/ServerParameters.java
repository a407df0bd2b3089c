package dev.garrison.aggregators;

import dev.garrison.core.Provided;

/**
 * The server's parameters, for a pre-aggregator that compares how gradients change with how the
 * model does. Called from {@link PreAggregator#apply}, in the thread that runs it.
 */
@FunctionalInterface
@Provided("the server's parameters")
public interface ServerParameters {
  /**
   * Writes the parameters that the current step will update.
   *
   * @param out length d
   */
  void copyTo(float[] out);
}
