package dev.garrison.aggregators;

import dev.garrison.core.Provided;
import dev.garrison.core.UserException;

/**
 * The server's own loss and gradient, from examples that no worker can change: what a rule may
 * compare the proposals with. A rule asks for it as a constructor parameter and calls it from
 * {@link Aggregator#aggregate}, in the thread that runs it; calls never overlap.
 *
 * <p>{@link #compute} gives the gradient at the parameters that the proposals of the step were
 * computed at. A rule may run several times at one step, since an attack may try it out: each time
 * the same bits come, so whoever provides it computes once per step.
 */
@FunctionalInterface
@Provided(value = "the server's own gradient on examples it trusts", option = "--trusted-examples")
public interface TrustedGradient {
  /**
   * Writes the gradient of a step. In a run, it is comparable with a proposal: the server makes the
   * workers' local steps, and clips as they do.
   *
   * @param step number of the step, that of the {@link Proposals}
   * @param out the rule's own, length d; every element is written
   */
  void compute(long step, float[] out);

  /**
   * Returns the mean training loss of the trusted examples at any parameters, with any
   * regularization. All calls of a step share the model's random choices, like dropout, so their
   * results are comparable. Parameters made from a hostile row can give NaN or infinity.
   *
   * @param at length d; neither modified nor kept
   * @throws UserException if the provider has no model
   */
  default float loss(float[] at) {
    return gradient(at, new float[at.length]);
  }

  /**
   * Writes the gradient of {@link #loss} at any parameters, without clipping or local steps.
   *
   * @param at length d; neither modified nor kept
   * @param out length d; every element is written
   * @return the loss
   * @throws UserException if the provider has no model
   */
  default float gradient(float[] at, float[] out) {
    throw new UserException(
            "TrustedGradient: the loss and gradient at other parameters are not known here")
        .withRemedy("give the RuleContext a TrustedGradient that overrides gradient");
  }
}
