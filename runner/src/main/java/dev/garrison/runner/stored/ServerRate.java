package dev.garrison.runner.stored;

import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PluginTree;

/**
 * The server's rate under local steps. Workers then send differences of models, which plain SGD
 * applies whole unless a rate is given, as FedAvg does.
 */
public final class ServerRate {
  /** The default for gradients, which runs of format 2 had for differences too. */
  private static final double OF_GRADIENTS = 0.001;

  private ServerRate() {}

  /** Whether the rate is 1 although the options do not say so. */
  private static boolean isImplied(OptionValues options) {
    return Flags.LOCAL_STEPS.isGiven(options)
        && Flags.LEARNING_RATE.names().stream().noneMatch(options::has)
        && Flags.OPTIMIZER.get(options).name().matches("sgd|dev\\.garrison\\..*\\.Sgd")
        && Abilities.ofTrainer(options).declares(Feature.SERVER_RULE);
  }

  /** The schedule that options mean in a new run. */
  public static PluginSpec of(OptionValues options) {
    PluginSpec rate = Flags.LEARNING_RATE.get(options);
    return isImplied(options) ? rate.set("initial-rate", "1") : rate;
  }

  /**
   * Options that state the rate for gradients, if a stored run has that instead of the implied one.
   */
  public static OptionValues asIn(JsonObject identity, OptionValues options) {
    String option = Flags.LEARNING_RATE.name();
    if (!identity.has(Flags.LOCAL_STEPS.name()) || !isImplied(options)) {
      return options;
    }
    PluginSpec then = PluginTree.spec(identity.getAsJsonObject(option));
    return then.name().equals("fixed")
            && Double.parseDouble(then.args().get("initial-rate")) == OF_GRADIENTS
        ? options.with(option, then)
        : options;
  }
}
