package dev.garrison.attacks;

import dev.garrison.core.Arg;
import dev.garrison.core.NormalGenerator;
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
      @Arg(name = "generator", value = "portable", earlier = "jdk", help = NormalGenerator.HELP)
          NormalGenerator generator,
      Seed seed) {
    delegate = new RandomRows(mean, std, generator, seed);
  }

  /**
   * Uses the portable generator.
   *
   * @deprecated use the constructor that takes a {@link NormalGenerator}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public Random(double mean, double std, Seed seed) {
    this(mean, std, NormalGenerator.PORTABLE, seed);
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    delegate.forge(view, forged);
  }
}
