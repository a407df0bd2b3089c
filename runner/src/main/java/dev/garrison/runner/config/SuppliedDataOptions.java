package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.arrays.SuppliedData;
import dev.garrison.experiments.bundled.JavaData;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.runner.options.Flags;
import java.util.Optional;

/** Completes the options of a run on a Java program's own examples. */
final class SuppliedDataOptions {
  private SuppliedDataOptions() {}

  /** Adds the experiment. Refuses options that name other data, or need other processes. */
  static OptionValues of(OptionValues options, SuppliedData supplied, Optional<Model> model) {
    for (String option : options.given()) {
      if (option.equals(Flags.EXPERIMENT.name()) || option.equals(Flags.SITE_DATA.name())) {
        throw UserException.option(
            option, "data(…) has supplied the examples; leave one of the two out");
      } else if (RunOptions.ELSEWHERE.contains(option)) {
        throw UserException.option(
            option,
            "the examples of data(…) exist in this process only; leave it out, or make them a plugin that extends DatasetExperiment");
      } else if (option.equals(Flags.MODEL.name()) && model.isPresent()) {
        throw UserException.option(option, "a Model object is given too; leave one of the two out");
      }
    }
    PluginSpec data = PluginSpec.of(JavaData.NAME);
    if (model.isPresent()) {
      data = data.set("model-class", model.get().getClass().getName());
    }
    if (supplied.examples().rowSources().isPresent()) {
      data =
          data.set(
              Flags.PARTITION.name(),
              BySource.NAME + (RunConfig.isEnsemble(options) ? ",hashed:true" : ""));
    }
    return options.with(Flags.EXPERIMENT.name(), data);
  }
}
