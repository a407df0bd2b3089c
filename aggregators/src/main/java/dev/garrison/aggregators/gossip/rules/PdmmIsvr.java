package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.DualMethod;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.OptionalDouble;

/**
 * The primal-dual method of multipliers with implicit stochastic variance reduction. Built from the
 * published algorithm. Immutable, any thread.
 */
@Plugin(
    name = "pdmm-isvr",
    aliases = "PdmmISVR",
    summary = "dual variables on the edges draw the nodes to the minimum of their sum",
    paper = "Niwa et al. 2021, Asynchronous Decentralized Optimization With Implicit SVR, ICML")
@KeepsOutliers
public final class PdmmIsvr implements DualMethod {
  private final OptionalDouble pull;

  /**
   * @param pull ω of the general form
   */
  public PdmmIsvr(
      @Arg(
              name = "piw",
              min = 1e-6,
              help =
                  "weight of the dual variables, times K(E + 1); unset: 1/(K E) each, as in the"
                      + " published algorithm")
          OptionalDouble pull) {
    this.pull = pull;
  }

  @Override
  public double pull(int degree, int localSteps) {
    return pull(pull, degree, localSteps);
  }

  static double pull(OptionalDouble chosen, int degree, int localSteps) {
    return chosen.isPresent()
        ? chosen.getAsDouble() / (localSteps * (degree + 1.0))
        : 1.0 / ((double) localSteps * degree);
  }

  @Override
  public double kept() {
    return 0;
  }
}
