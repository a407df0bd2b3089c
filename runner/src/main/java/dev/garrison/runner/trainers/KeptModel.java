package dev.garrison.runner.trainers;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Replica;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Hands the built and checked model of a run to the next one that has the same. A model belongs to
 * one run at a time. Thread-safe.
 */
public final class KeptModel implements AutoCloseable, Bindings.HostsOwn {
  /**
   * A model that has passed its checks.
   *
   * @param key all that the graph and the checks depend on
   * @param warnings what the checks found, which every run repeats
   */
  record Checked(List<?> key, Replica replica, List<String> warnings) {}

  private Optional<Checked> kept = Optional.empty();

  /** Returns a registry whose runs use this. The caller closes this after those runs. */
  public PluginRegistry attachTo(PluginRegistry registry) {
    return registry.providing(Bindings.none().with(KeptModel.class, this));
  }

  static Optional<KeptModel> of(PluginRegistry registry) {
    return Optional.ofNullable(registry.provided().values().getInstance(KeptModel.class));
  }

  /** Gives the model away if it has this key. Another one is freed before the caller builds. */
  synchronized Optional<Checked> take(List<?> key) {
    Optional<Checked> same = kept.filter(model -> model.key().equals(key));
    if (same.isEmpty()) {
      close();
    }
    kept = Optional.empty();
    return same;
  }

  /** Takes over the model of a run that has ended. */
  synchronized void keep(Checked model) {
    close();
    // The run's examples must not stay in memory beside those of the next one
    model.replica().checkKernelsOn(Optional.empty(), Set.of());
    kept = Optional.of(model);
  }

  @Override
  public synchronized void close() {
    kept.ifPresent(model -> model.replica().close());
    kept = Optional.empty();
  }
}
