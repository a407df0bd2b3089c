package dev.garrison.attacks;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;

/**
 * Sends independent normal values. As a plugin it is found by its class name only.
 *
 * @deprecated use {@link RandomRows}
 */
@Deprecated
@Plugin(name = "random", summary = "independent normal values")
public final class Random implements ColludingAttack {
  private final RandomRows delegate;

  /** Takes the arguments of {@link RandomRows}. */
  public Random(
      @Arg(name = "mean", value = "0", help = "mean of each coordinate") double mean,
      @Arg(name = "std", value = "1", min = 0, help = "standard deviation of each coordinate")
          double std,
      Seed seed) {
    delegate = new RandomRows(mean, std, seed);
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    delegate.forge(view, forged);
  }
}
