package dev.garrison.runner.config;

import dev.garrison.results.records.EvaluationFile;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Circumstance;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import java.util.ArrayList;
import java.util.List;

/** Holds a run's options to the tables in {@link Flags}, once its plugins or data are known. */
public final class OptionChecks {
  private OptionChecks() {}

  /** Refuses the first option that a trainer or transport does not support. */
  public static void refuseUnsupported(RunConfig config, Abilities plugin) {
    plugin.check(config.options());
  }

  /** Refuses the first option that does not go with shards. */
  public static void refuseForShards(RunConfig config) {
    Circumstance.SHARDS.check(config.options());
  }

  /** Refuses a run that would replace one of its inputs, or a file that no run wrote. */
  public static void refuseReplacing(RunConfig config) {
    OutputChecks.check(config.options());
    HostFlags.EVALUATION_FILE
        .get(config.options())
        .ifPresent(
            file -> EvaluationFile.refuseOtherContent(HostFlags.EVALUATION_FILE.name(), file));
  }

  /** Returns a warning for each option that the run ignores. */
  public static List<String> ignored(RunConfig config) {
    List<String> warnings = new ArrayList<>();
    if (config.rounds().localSteps() > 0
        && config.isGiven(Flags.LEARNING_RATE)
        && !config.abilities().allows(Feature.SERVER_RULE)) {
      warnings.add(
          "--learning-rate: ignored; without a server, --local-learning-rate is the only rate");
    }
    for (String name : config.abilities().idleArguments(config.options())) {
      warnings.add(
          "--%s: ignored; it has no meaning with --trainer %s"
              .formatted(name, config.trainer().name()));
    }
    for (RunOption<?> flag : List.of(HostFlags.USE_TPU, HostFlags.REUSE_TPU)) {
      if (config.isGiven(flag)) {
        warnings.add(flag + ": ignored; TensorFlow's Java build has no TPU devices");
      }
    }
    return warnings;
  }
}
