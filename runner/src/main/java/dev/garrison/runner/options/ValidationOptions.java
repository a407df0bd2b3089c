package dev.garrison.runner.options;

import dev.garrison.core.OptionValues;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.sites.Federated;
import java.util.Optional;
import java.util.stream.Stream;

/** What the options for choosing a model ask of a run. */
public final class ValidationOptions {
  private ValidationOptions() {}

  /** The first given option that needs validation losses. */
  public static Optional<RunOption<?>> choosing(OptionValues options) {
    return Stream.<RunOption<?>>of(Flags.EARLY_STOPPING, Flags.KEEP_BEST)
        .filter(option -> option.unusual(options).isPresent())
        .findFirst();
  }

  /** Whether sites are to supply those losses. */
  public static boolean sitesValidate(OptionValues options, Experiment experiment) {
    return choosing(options).isPresent()
        && !Flags.PRIVACY.isGiven(options)
        && experiment instanceof Federated sites
        && (sites.recipe().isEmpty() || sites.validationShare() > 0);
  }
}
