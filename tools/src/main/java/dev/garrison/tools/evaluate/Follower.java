package dev.garrison.tools.evaluate;

import dev.garrison.core.UserException;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Follows a run: evaluates its checkpoints, the oldest first, and waits for more until it is over.
 * The run may be made by another process, on another machine, and need not have begun. One thread.
 */
final class Follower implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  /** Time between two looks at the folder. A network file system would not report changes. */
  private static final long POLL_MILLIS = 500;

  private final EvaluateRequest request;
  private final StopSignal stop;
  private final Consumer<Scores> found;
  private final int threads = Runtime.getRuntime().availableProcessors();
  private final CheckpointStore store;

  /** Steps that were evaluated, or whose checkpoints could not be read. */
  private final TreeSet<Long> done = new TreeSet<>();

  private final TreeSet<Long> damaged = new TreeSet<>();

  private Optional<RunDescription> run = Optional.empty();
  private Optional<Scorer> scorer = Optional.empty();
  private String said = "";

  /**
   * @param found called with every checkpoint's scores, by increasing steps
   */
  Follower(EvaluateRequest request, StopSignal stop, Consumer<Scores> found) {
    this.request = request;
    this.stop = stop;
    this.found = found;
    this.store = new CheckpointStore(request.modelDir(), 1, threads);
  }

  /**
   * Evaluates until nothing more is to come.
   *
   * @throws UserException if the run cannot be evaluated as asked for
   */
  void follow() throws IOException, InterruptedException {
    while (!stop.isAsked()) {
      // Read before the checkpoints: a run that has ended has written them all
      RunDescription.read(request.modelDir()).ifPresent(this::meet);
      Optional<Long> next = next();
      if (next.isPresent()) {
        evaluate(next.get());
      } else if (hasEnded()) {
        LOG.info("the run has ended");
        checkNoneIsLost();
        return;
      } else if (store.steps().stream().anyMatch(step -> step >= request.lastStep())) {
        checkNoneIsLost();
        return;
      } else {
        await();
      }
    }
    LOG.info("ended by a signal");
  }

  /** Takes note of what the run is now: it may have been resumed, or replaced by another. */
  private void meet(RunDescription now) {
    boolean other = run.filter(before -> before.identity().equals(now.identity())).isEmpty();
    run = Optional.of(now);
    if (other) {
      done.tailSet(now.firstStep(), now.firstStep() == 0).clear();
      damaged.retainAll(done);
      close();
      scorer = Optional.of(new Scorer(request, now, threads, stop));
    }
  }

  private Optional<Long> next() throws IOException {
    return run.isEmpty()
        ? Optional.empty()
        : store.steps().stream()
            .filter(step -> step % request.every() == 0 && step <= request.lastStep())
            .filter(step -> !done.contains(step))
            .findFirst();
  }

  private void evaluate(long step) throws IOException {
    Optional<Checkpoint> read = store.read(step);
    if (read.isPresent()) {
      try (Checkpoint checkpoint = read.get()) {
        found.accept(scorer.orElseThrow().score(checkpoint));
      } catch (CancellationException e) {
        return;
      }
    } else if (store.steps().contains(step)) {
      damaged.add(step);
    }
    done.add(step);
  }

  /** Refuses, after all other checkpoints are scored, to pass for a complete evaluation. */
  private void checkNoneIsLost() throws IOException {
    if (!damaged.isEmpty()) {
      throw new UserException(
          "%s: the checkpoint of step %d is damaged, and was not scored; restore or delete its files"
              .formatted(request.modelDir(), damaged.first()));
    }
    if (store.steps().stream().allMatch(step -> step < request.lastStep())) {
      store.checkLastExists(0);
    }
  }

  private boolean hasEnded() {
    return run.filter(RunDescription::hasEnded).isPresent();
  }

  private void await() throws InterruptedException {
    String what =
        run.isEmpty()
            ? "a run in %s, where there is no %s yet".formatted(request.modelDir(), SavedRun.FILE)
            : "the next checkpoint";
    if (!what.equals(said)) {
      LOG.info("waiting for {}; Ctrl-C ends this", what);
      said = what;
    }
    stop.await(POLL_MILLIS);
  }

  @Override
  public void close() {
    scorer.ifPresent(Scorer::close);
    scorer = Optional.empty();
  }
}
