package dev.garrison.runner.training;

import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.results.records.Plots;
import dev.garrison.results.records.RunChange;
import dev.garrison.results.records.RunCurves;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Draws a run's curves from its files, including the steps before it was resumed. */
final class RunPlots {
  private static final Logger LOG = LogManager.getLogger();

  private RunPlots() {}

  /**
   * Draws into the folder {@code plots}, if the run has a folder. If this machine cannot draw, only
   * logs a warning.
   */
  static void draw(RunConfig config, Optional<NodeLog> nodes) throws IOException {
    if (config.outputs().runDir().isEmpty()) {
      return;
    }
    Path dir = config.outputs().runDir().get();
    Optional<Path> evaluations = config.outputs().evaluationFile();
    SavedRun saved = SavedRun.read(dir);
    List<RunChange> changes = saved.get(RunChange::all);
    Plots plots =
        new Plots(folder(dir), title(config) + since(changes), changes)
            .withAttackSuccess(evaluations)
            .ofSiteMedians(saved.identity().isScoredAtSites());
    try {
      plots.draw(RunCurves.read(dir.resolve(RunRecorder.METRICS), evaluations));
      if (nodes.isPresent()) {
        nodes.get().draw();
      }
    } catch (UserException e) {
      LOG.warn("no plots: {}", e.getMessage());
    }
  }

  /** For the title, which shows only the latest settings: the step of their last change. */
  private static String since(List<RunChange> changes) {
    return changes.isEmpty() ? "" : ", changed at step " + changes.get(changes.size() - 1).step();
  }

  /** Where a run's figures are. */
  static Path folder(Path run) {
    return run.resolve("plots");
  }

  /** What was trained, and how. */
  static String title(RunConfig config) {
    String before =
        config.preAggregators().stream()
            .map(PluginSpec::toString)
            .collect(Collectors.joining(" + "));
    List<String> attacks = new ArrayList<>();
    WorkerRoles population = config.population();
    config.attack().ifPresent(spec -> attacks.add(times(population.byzantine(), spec)));
    config.localAttack().ifPresent(spec -> attacks.add(times(population.local(), spec)));
    String attack = attacks.isEmpty() ? "" : ", attacked by " + String.join(" and ", attacks);
    String rule = (before.isEmpty() ? "" : before + " + ") + config.aggregator();
    String title =
        "%s: %s (n=%d, f=%d)%s"
            .formatted(
                config.experiment().name(),
                config.isServed() ? rule : config.trainer(),
                population.workers(),
                population.declared(),
                attack);
    return PythonNames.shown(title);
  }

  private static String times(Set<Integer> workers, PluginSpec attack) {
    return "%d × %s".formatted(workers.size(), attack);
  }
}
