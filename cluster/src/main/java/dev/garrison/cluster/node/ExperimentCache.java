package dev.garrison.cluster.node;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelFile;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;

/**
 * The experiments that a node has loaded. Unused ones are kept until another is built, so that a
 * parameter server that reconnects finds its data loaded. Any thread; building one blocks the other
 * callers.
 */
final class ExperimentCache implements AutoCloseable {
  /** Builds an experiment, and shows a watcher the class of each plugin before building it. */
  private interface Source {
    Experiment create(LoadedExperiment.Need need, ModelFile file, Consumer<Class<?>> watcher);
  }

  private final Source source;

  /** The plugins that each experiment consists of. */
  private final Map<LoadedExperiment, Set<Class<?>>> plugins = new HashMap<>();

  /** The number of runs that use each experiment. */
  private final Map<LoadedExperiment, Integer> users = new HashMap<>();

  private int workerThreads;
  private boolean closed;

  /**
   * @param registry builds the experiments
   */
  ExperimentCache(PluginRegistry registry) {
    this.source =
        (need, file, watcher) ->
            Experiment.create(registry.watchedBy(watcher), need.experiment(), need.seed(), file);
  }

  /** For one experiment, whatever a run names. */
  ExperimentCache(Experiment only) {
    this.source = (need, file, watcher) -> only;
  }

  /**
   * Returns the experiment that a run needs, and builds it if necessary. Released by {@link #give}.
   *
   * @param file where its model is read, if it comes from a file
   * @param checkPlugin may refuse each plugin of the experiment, even if that is loaded already
   * @throws UserException if it cannot be built here, or its data differ from the run's
   */
  synchronized LoadedExperiment take(
      LoadedExperiment.Need need, ModelFile file, Consumer<Class<?>> checkPlugin) {
    checkThreads(need.options().workerThreads());
    LoadedExperiment workshop =
        users.keySet().stream()
            .filter(built -> built.need().equals(need) && built.isCurrent())
            .findFirst()
            .orElseGet(() -> build(need, file, checkPlugin));
    plugins.get(workshop).forEach(checkPlugin);
    users.merge(workshop, 1, Integer::sum);
    return workshop;
  }

  private LoadedExperiment build(
      LoadedExperiment.Need need, ModelFile file, Consumer<Class<?>> checkPlugin) {
    closeUnused();
    Set<Class<?>> used = new CopyOnWriteArraySet<>();
    LoadedExperiment workshop =
        LoadedExperiment.build(source.create(need, file, checkPlugin.andThen(used::add)), need);
    plugins.put(workshop, used);
    workerThreads = need.options().workerThreads();
    return workshop;
  }

  /** Releases an experiment. */
  synchronized void give(LoadedExperiment workshop) {
    users.merge(workshop, -1, Integer::sum);
    if (closed) {
      closeUnused();
    }
  }

  /**
   * TensorFlow sets its number of threads once per process, and that number affects the exact
   * results.
   */
  private void checkThreads(int wanted) {
    if (workerThreads != 0 && wanted != workerThreads) {
      throw new UserException(
          "this process computes with --worker-threads %d since its first run, asked for %d; start"
                  .formatted(workerThreads, wanted)
              + " the node again to change that");
    }
  }

  private void closeUnused() {
    Iterator<Map.Entry<LoadedExperiment, Integer>> all = users.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<LoadedExperiment, Integer> entry = all.next();
      if (entry.getValue() == 0) {
        LoadedExperiment unused = entry.getKey();
        all.remove();
        plugins.remove(unused);
        unused.close();
      }
    }
  }

  /** Closes the unused experiments now, and the others when they are released. */
  @Override
  public synchronized void close() {
    closed = true;
    closeUnused();
  }
}
