package dev.garrison.tools.evaluate;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.ArgDescription;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.runner.config.RunConfig;
import java.nio.file.Path;
import java.util.Optional;

/** Refuses options that contradict the run, which they could only repeat. */
final class Expectations {
  private final PluginRegistry registry;
  private final Path folder;
  private final RunDescription run;
  private final PluginSpec experiment;

  private Expectations(PluginRegistry registry, Path folder, RunDescription run) {
    this.registry = registry;
    this.folder = folder;
    this.run = run;
    this.experiment =
        registry.spelled(Experiment.KIND, RunConfig.experiment(run.saved().options(registry)));
  }

  /**
   * Compares a request with the run it is about.
   *
   * @throws UserException naming the option and what the run has
   */
  static void check(EvaluateRequest request, RunDescription run, PluginRegistry registry) {
    Expectations all = new Expectations(registry, request.modelDir(), run);
    request.dataset().ifPresent(dataset -> all.dataset(dataset.experiment()));
    request.network().ifPresent(network -> all.network(PluginSpec.of(network)));
    if (request.every() > 1) {
      all.steps(request.every());
    }
  }

  private void dataset(String wanted) {
    if (!registry.describe(Experiment.KIND, experiment.name()).name().equals(wanted)) {
      throw contradiction("dataset", "is on " + experiment.name());
    }
  }

  private void network(PluginSpec wanted) {
    Optional<PluginSpec> model =
        Optional.ofNullable(experiment.args().get("model")).map(PluginSpec::parse);
    if (model.isEmpty() || !whole(model.get()).equals(whole(wanted))) {
      throw contradiction(
          "network",
          model.map(spec -> "trains " + spec).orElse("trains the usual model of its data"));
    }
  }

  /** The registered name and all arguments, those left out as well. */
  private PluginSpec whole(PluginSpec spec) {
    PluginDescription model = registry.describe(Model.KIND, spec.name());
    return new PluginSpec(
        model.name(),
        model.arguments().stream()
            .collect(
                ImmutableMap.toImmutableMap(
                    ArgDescription::name,
                    arg -> spec.args().getOrDefault(arg.name(), arg.defaultValue()))));
  }

  private void steps(long every) {
    long delta = run.checkpointDelta().orElse(0L);
    if (delta <= 0) {
      throw contradiction("eval-freq", "saves by time, at any steps");
    } else if (delta % every != 0 && every % delta != 0) {
      throw contradiction("eval-freq", "saves every %d steps".formatted(delta));
    }
  }

  private UserException contradiction(String option, String what) {
    return UserException.option(option, "the run in %s %s; leave it out".formatted(folder, what));
  }
}
