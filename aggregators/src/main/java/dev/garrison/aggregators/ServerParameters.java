package dev.garrison.aggregators;

import dev.garrison.core.Provided;
import dev.garrison.core.UserException;

/**
 * The server's parameters and learning rate. A rule or pre-aggregator asks for this as a
 * constructor parameter, and calls it from {@link Aggregator#aggregate} or {@link
 * PreAggregator#apply}.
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

  /**
   * Returns the server's learning rate at the current step. Plain SGD moves the parameters x to x −
   * rate · result, also with local steps. Other optimizers transform the result first.
   *
   * @throws UserException if the provider has only parameters
   */
  default float rate() {
    throw new UserException("ServerParameters.rate: the learning rate is not known here")
        .withRemedy("give the RuleContext a ServerParameters that overrides rate");
  }
}
