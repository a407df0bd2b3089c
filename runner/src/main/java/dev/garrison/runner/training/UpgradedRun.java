package dev.garrison.runner.training;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.provenance.Build;
import dev.garrison.runner.state.RetiredStage;
import dev.garrison.runner.stored.AddedArguments;
import dev.garrison.runner.stored.Corrections;
import dev.garrison.runner.stored.EarlierDefaults;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.OneDnnSetting;
import dev.garrison.runner.stored.PrivacyClaim;
import dev.garrison.runner.stored.RetiredForms;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.stored.ServerRate;
import dev.garrison.runner.stored.StoredData;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Resumes a run that an earlier build of Garrison, or of a plugin, began. */
final class UpgradedRun {
  private static final Logger LOG = LogManager.getLogger();

  private UpgradedRun() {}

  /**
   * A configuration with the meaning that its command had when the run in its folder began.
   *
   * @throws dev.garrison.core.UserException if a later release wrote the folder
   */
  static RunConfig config(PluginRegistry registry, RunConfig asked) {
    AddedArguments added = new AddedArguments(registry);
    Optional<SavedRun> saved = asked.resumed();
    RunConfig config =
        saved
            .map(run -> asked.withOptions(EarlierDefaults.namedIn(asked.options(), run, registry)))
            .orElse(asked);
    Set<String> inherited = saved.map(added::inheritedBy).orElse(Set.of());
    OptionValues options =
        saved
            .map(run -> run.get(json -> ServerRate.asIn(run.identity(), config.options())))
            .map(given -> OneDnnSetting.inherit(given, saved.get().identity()))
            .map(given -> PrivacyClaim.inherit(given, saved.get().identity()))
            .orElse(config.options());
    if (inherited.isEmpty() && options.equals(config.options())) {
      return config;
    }
    Map<String, List<PluginSpec>> plugins = plugins(config);
    if (inherited.contains(SavedRun.RFA) && config.aggregator().name().equals(SavedRun.RFA)) {
      PluginSpec rule = new PluginSpec("geometric-median", config.aggregator().args());
      options = options.without(Set.of("aggregator-args")).with(Flags.AGGREGATOR.name(), rule);
      plugins.put(Flags.AGGREGATOR.name(), List.of(rule));
    }
    for (Map.Entry<String, List<PluginSpec>> plugin : plugins.entrySet()) {
      String option = plugin.getKey();
      options = added.inherit(options, option, plugin.getValue(), inherited);
      if (!options.all(option).equals(config.options().all(option))) {
        LOG.info(
            "using --{} {}, which is what the command meant when the run began",
            option,
            String.join(" ", options.all(option)));
      }
    }
    return config.withOptions(options);
  }

  /** Lets the command that made a stored run resume it, although it names something retired. */
  static RunConfig withoutRetired(PluginRegistry registry, RunConfig config) {
    Optional<SavedRun> saved = config.resumed().filter(SavedRun::mayNameRetired);
    if (saved.isEmpty()) {
      return config;
    }
    OptionValues options = RetiredStage.replacedIn(config.options(), saved.get());
    options = new RetiredForms(registry).removedFrom(options);
    return config.withOptions(new StoredData(registry).migrate(options, saved.get()));
  }

  /**
   * Says if another build made a checkpoint, and which results were corrected since.
   *
   * @param identity the checkpoint's
   * @param hasAverages whether its model has running averages
   */
  static void announce(
      PluginRegistry registry, RunConfig config, Identity identity, boolean hasAverages) {
    Optional<SavedRun> saved = config.resumed();
    Build build = Build.read();
    saved
        .map(SavedRun::build)
        .filter(then -> !then.equals(build.version() + " " + build.revision()))
        .ifPresent(then -> LOG.info("the earlier steps were made by Garrison {}", then));
    // A resume that was killed leaves an old checkpoint beside a new run.json
    int format =
        identity.data().isPresent() ? saved.map(SavedRun::format).orElse(SavedRun.USUAL_FORMAT) : 1;
    Stream.concat(
            Corrections.since(registry, format, identity.json()).stream(),
            Corrections.ofRunningAverages(format, identity.json())
                .filter(text -> hasAverages)
                .stream())
        .forEach(text -> LOG.warn("since this checkpoint: {}", text));
  }

  private static Map<String, List<PluginSpec>> plugins(RunConfig config) {
    Map<String, List<PluginSpec>> plugins = new LinkedHashMap<>();
    plugins.put(Flags.EXPERIMENT.name(), List.of(config.experiment()));

    if (config.abilities().allows(Feature.SERVER_RULE)) {
      plugins.put(Flags.AGGREGATOR.name(), List.of(config.aggregator()));
      plugins.put(Flags.OPTIMIZER.name(), List.of(config.optimizer()));
    }
    plugins.put(Flags.PRE_AGGREGATORS.name(), config.preAggregators());
    plugins.put(Flags.LEARNING_RATE.name(), List.of(config.learningRate()));
    plugins.put(
        Flags.LOCAL_LEARNING_RATE.name(), config.rounds().localLearningRate().stream().toList());
    plugins.put(Flags.CODEC.name(), List.of(config.codec()));
    plugins.put(Flags.ATTACK.name(), config.attack().stream().toList());
    plugins.put(Flags.LOCAL_ATTACK.name(), config.localAttack().stream().toList());
    for (String option :
        List.of(Flags.ASSIGNMENT.name(), Flags.STATE_AGGREGATOR.name(), Flags.TRAINER.name())) {
      plugins.put(option, config.options().plugin(option).stream().toList());
    }
    return plugins;
  }
}
