package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Weights;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceProperties;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;

/** Finds options that the chosen plugins do not use. The command line alone cannot tell this. */
final class UnusedOptions {
  private UnusedOptions() {}

  /**
   * @param sendsVotes whether the server can send the change of the parameters instead of all
   *     parameters
   */
  static void refuse(RunConfig config, boolean sendsVotes) {
    if (HostFlags.RESYNC.isGiven(config.options()) && !sendsVotes) {
      LogManager.getLogger()
          .warn(
              "--resync: ignored: the parameters are sent in full at every step, unless with --codec sign, a"
                  + " rule that votes and an optimizer that moves by signs; leave it out");
    }
  }

  /**
   * Refuses weights that the rule does not use, or that a pre-aggregator makes meaningless: rows
   * mixed from several workers have no weight of their own.
   */
  static void refuseWeights(PluginRegistry registry, RunConfig config) {
    DefenceProperties defence = RunRules.properties(registry, config);
    if (!defence.ruleTakesWeights()) {
      throw Flags.WEIGHTS.refusal(
          "--aggregator %s counts all workers alike; leave it out, or take a rule of: %s"
              .formatted(
                  config.aggregator().name(),
                  registry.list(Aggregator.KIND).stream()
                      .filter(rule -> rule.provided().contains(Weights.class))
                      .map(PluginDescription::name)
                      .collect(Collectors.joining(", "))));
    }
    defence
        .losingWeights()
        .ifPresent(
            name -> {
              throw Flags.WEIGHTS.refusal(
                  "--pre-aggregators %s mixes rows, whatever they weigh; leave one of the two out"
                      .formatted(name));
            });
  }
}
