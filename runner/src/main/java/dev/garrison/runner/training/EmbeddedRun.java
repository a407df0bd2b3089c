package dev.garrison.runner.training;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.arrays.UnscaledColumns;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/**
 * A run inside an application, which an interrupt stops in order. It trains on a thread of its own,
 * since an interrupt would close the files that it is writing. Used once.
 */
final class EmbeddedRun {
  private final RunConfig config;
  private final StopSignal stop = new StopSignal();
  private Bindings objects = Bindings.none();
  private Optional<Experiment> experiment = Optional.empty();
  private Optional<RunObserver> observer = Optional.empty();

  EmbeddedRun(RunConfig config) {
    this.config = config;
  }

  EmbeddedRun(RunConfigBuilder settings) {
    this(settings.buildWithObjects());
    objects = settings.objects();
  }

  EmbeddedRun(RunConfig config, Experiment own) {
    this(ExperimentObject.configure(config, own));
    experiment = Optional.of(own);
  }

  EmbeddedRun observedBy(RunObserver listener) {
    observer = Optional.of(listener);
    return this;
  }

  TrainedRun fit() {
    return call(training -> training.fit());
  }

  /** Applies an action to the prepared training, and waits until all of the run is closed. */
  <T> T call(Function<Training, T> action) {
    FutureTask<T> task = new FutureTask<>(() -> train(action));
    Thread thread = new Thread(task, "garrison-training");
    thread.start();
    try {
      thread.join();
    } catch (InterruptedException e) {
      stop.ask();
      Uninterruptibles.joinUninterruptibly(thread);
      Thread.currentThread().interrupt();
      throw cancellation(task);
    }
    try {
      return Futures.getDone(task);
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw new IllegalStateException(e.getCause());
    }
  }

  /** Discards the result, so that no caller takes a partly trained model for a finished one. */
  private static CancellationException cancellation(FutureTask<?> task) {
    CancellationException cancelled =
        new CancellationException(
            "the training was interrupted; a run with a folder can resume from there");
    try {
      if (Futures.getDone(task) instanceof TrainedRun run) {
        run.close();
      }
    } catch (ExecutionException e) {
      cancelled.initCause(e.getCause());
    }
    return cancelled;
  }

  private <T> T train(Function<Training, T> action) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, config.behaviour().plugins())) {
      PartsFactory factory =
          new PartsFactory(registry.providing(objects), config, experiment).watchingInput();
      boolean prints = config.behaviour().progress() && observer.isEmpty();
      TrainerParts parts = (prints ? factory : factory.loggingChoices()).parts(stop);
      try (Training training = Training.prepare(parts, 0, observer)) {
        factory.announceChoices();
        training.logWarnings();
        experiment.flatMap(UnscaledColumns::warning).ifPresent(parts.notes()::report);
        return action.apply(training);
      }
    }
  }
}
