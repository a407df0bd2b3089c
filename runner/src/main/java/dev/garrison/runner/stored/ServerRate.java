package dev.garrison.runner.stored;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PeerAlgorithmOption;

/**
 * The rate of a run that gives none. Under local steps, workers send differences of models, which
 * plain SGD applies whole, as FedAvg does. Other new runs measure their rate.
 */
public final class ServerRate {
  /** The rate of a stored run that names none, in format 2 also for differences. */
  private static final double OF_GRADIENTS = 0.001;

  private ServerRate() {}

  /** Whether the rate is 1 although the options do not say so. */
  private static boolean isImplied(OptionValues options) {
    return Flags.LOCAL_STEPS.isGiven(options)
        && Flags.LEARNING_RATE.names().stream().noneMatch(options::has)
        && Flags.OPTIMIZER.get(options).name().matches("sgd|dev\\.garrison\\..*\\.Sgd")
        && Abilities.ofTrainer(options).declares(Feature.SERVER_RULE);
  }

  /** Whether a run of a server, of peers or of an ensemble uses a rate that nothing states. */
  public static boolean isLeftOpen(OptionValues options) {
    if (Flags.LEARNING_RATE.names().stream().anyMatch(options::has) || isImplied(options)) {
      return false;
    }
    if (PeerAlgorithmOption.appliesTo(Flags.TRAINER.get(options))) {
      return !Flags.LOCAL_STEPS.isGiven(options);
    }
    Abilities trainer = Abilities.ofTrainer(options);
    return trainer.declares(Feature.SERVER_RULE) || trainer.declares(Feature.ENSEMBLE);
  }

  /** Returns a stored run's options with the rate that it had, if a new run would measure one. */
  static OptionValues namedIn(OptionValues stored) {
    return isLeftOpen(stored) ? stored.with(Flags.LEARNING_RATE.name(), OF_GRADIENTS) : stored;
  }

  /** The schedule that options mean in a new run. */
  public static PluginSpec of(OptionValues options) {
    PluginSpec rate = Flags.LEARNING_RATE.get(options);
    return isImplied(options) ? rate.set("initial-rate", "1") : rate;
  }

  /**
   * Options that state the rate for gradients, if a stored run has that instead of the implied one.
   */
  public static OptionValues asIn(Identity identity, OptionValues options) {
    String option = Flags.LEARNING_RATE.name();
    if (!identity.has(Flags.LOCAL_STEPS) || !isImplied(options)) {
      return options;
    }
    PluginSpec then = identity.plugin(Flags.LEARNING_RATE).orElseThrow();
    return then.name().equals("fixed")
            && Double.parseDouble(then.args().get("initial-rate")) == OF_GRADIENTS
        ? options.with(option, then)
        : options;
  }
}
