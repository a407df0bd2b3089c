package dev.garrison.aggregators;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.checks.PluginChecks;

/** Receives the numbers that plugins give to {@link Proposals#note}. Thread-safe. */
@FunctionalInterface
public interface NoteSink {
  /** Stands for the worker of a number that belongs to the whole step. */
  int NO_WORKER = -1;

  /** Drops the numbers of trials, and of calls outside a run. */
  NoteSink NONE = (name, worker, value) -> {};

  /** Adds one number. */
  void add(String name, int worker, double value);

  /** Adds a number for each worker. Throws a UserException for an invalid name or count. */
  default void addEach(String name, int[] workers, double[] values) {
    StepNotes.checkName(name);
    if (values.length != workers.length) {
      throw new UserException(
          "note \"%s\": expected %d values, one for each row of this step, got %d"
              .formatted(name, workers.length, values.length));
    }
    for (int i = 0; i < values.length; i++) {
      add(name, workers[i], values[i]);
    }
  }

  /** Returns a sink that adds to this one, with a prefix before each name. */
  default NoteSink withPrefix(String prefix) {
    return (name, worker, value) -> add(prefix + name, worker, value);
  }

  /** Returns a sink for peers, which only warns that the numbers are lost. */
  static NoteSink ofPeers(PluginRegistry registry) {
    String warning =
        "the plugins' notes are ignored, since peers record none; take a trainer with a server to record them";
    return (name, worker, value) ->
        PluginChecks.of(registry).ifPresent(checks -> checks.warn(warning));
  }
}
