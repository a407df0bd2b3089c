package dev.garrison.compare.options;

import com.google.common.collect.Sets;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.bundled.Shards;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import java.util.Set;
import java.util.stream.Stream;

/** Gives a run validation examples. */
public final class HeldOut {
  private HeldOut() {}

  /** The same options, with a share of each worker's examples kept back. */
  public static OptionValues of(PluginRegistry registry, OptionValues options, String share) {
    if (Flags.SITE_DATA.isGiven(options)) {
      String args = Flags.EXPERIMENT.argsName();
      return options.with(
          args,
          Stream.concat(options.all(args).stream(), Stream.of("validation:" + share)).toList());
    }
    PluginSpec experiment = registry.spelled(Experiment.KIND, RunConfig.experiment(options));
    if (registry.describe(Experiment.KIND, experiment.name()).type() == Shards.class) {
      throw new UserException(
          "shards are only streamed, so no rows can be held out; leave out the grid's \"tune\" and \"validation\", or tune on a sample, with csv or imagenet");
    }
    PluginSpec partition =
        PluginSpec.of("holdout")
            .set("share", share)
            .set("of", experiment.args().getOrDefault("partition", "iid"));
    return options
        .without(Sets.union(Set.of(Flags.EXPERIMENT.argsName()), Flags.SHORTHANDS))
        .with(Flags.EXPERIMENT.name(), experiment.set("partition", partition.toString()));
  }
}
