package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.DualMethod;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.OptionalDouble;

/**
 * The alternating direction method of multipliers with implicit stochastic variance reduction: as
 * {@link PdmmIsvr}, but dual variables move half the way. Immutable, any thread.
 */
@Plugin(
    name = "admm-isvr",
    aliases = "AdmmISVR",
    summary = "as pdmm-isvr, but dual variables move half the way",
    paper = "Niwa et al. 2021, Asynchronous Decentralized Optimization With Implicit SVR, ICML")
@KeepsOutliers
public final class AdmmIsvr implements DualMethod {
  private final OptionalDouble pull;

  /**
   * @param pull ω of the general form
   */
  public AdmmIsvr(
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
    return PdmmIsvr.pull(pull, degree, localSteps);
  }

  @Override
  public double kept() {
    return 0.5;
  }
}
