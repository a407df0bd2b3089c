package dev.garrison.cluster.update;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * How a rehearsed site's training differs from the run's, as that of a site with its own code may.
 *
 * @param epochs passes over its examples in each step, in place of the run's local steps
 * @param batchSize in place of the run's; under privacy, the divisor of the noised sum
 * @param noiseFactor multiplies the privacy noise; at least 1, so that the run's ε still holds
 */
public record SiteTraining(
    @Arg(name = "epochs", min = 0, max = 1000, help = "local epochs per step")
        OptionalDouble epochs,
    @Arg(name = "batch-size", min = 1, max = 1e9, help = "examples per gradient")
        OptionalInt batchSize,
    @Arg(name = "noise-factor", min = 1, max = 1000, help = "multiplies the privacy noise")
        OptionalDouble noiseFactor) {
  private record BySeat(ImmutableList<SiteTraining> sites) {}

  /** Checks the range. */
  public SiteTraining {
    Preconditions.checkArgument(epochs.orElse(1) > 0, "epochs: expected more than 0");
  }

  /** A registry that carries each seat's settings to the workers that are built with it. */
  public static PluginRegistry provide(List<SiteTraining> sites, PluginRegistry registry) {
    return registry.providing(
        Bindings.none().with(BySeat.class, new BySeat(ImmutableList.copyOf(sites))));
  }

  /** The settings that a registry provides, by seat; none in most runs. */
  public static ImmutableList<SiteTraining> in(PluginRegistry registry) {
    BySeat found = registry.provided().values().getInstance(BySeat.class);
    return found == null ? ImmutableList.of() : found.sites();
  }

  /** The run's stages, with this site's noise and divisor. */
  public UpdateSpec adjust(UpdateSpec update) {
    return update
        .privacy()
        .map(run ->
            update.with(
                new Privacy(
                    run.rate(),
                    run.noise() * noiseFactor.orElse(1),
                    run.clip(),
                    batchSize.isPresent() ? batchSize.getAsInt() : run.divisor())))
        .orElse(update);
  }
}
