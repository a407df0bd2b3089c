package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.MedianResponseTime;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.StepTimeout;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.WorkerResult;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A step ends when all workers asked have answered, or at its timeout if there are enough
 * proposals. With fewer it continues, and nodes that reconnect are asked for it too. Sites that
 * answered without a proposal are asked again.
 */
final class SynchronousSteps implements Steps {
  private static final Logger LOG = LogManager.getLogger();

  /** How long a running step may still take once the run is to stop. */
  private static final Duration STOP_WITHIN = Duration.ofSeconds(5);

  private final RemoteWorkers workers;
  private final Readiness readiness;
  private final StepTimeout timeout;
  private final int needed;
  private final BooleanSupplier stopAsked;
  private final Optional<Duration> longestWait;

  SynchronousSteps(
      RemoteWorkers workers,
      Readiness readiness,
      StepTimeout timeout,
      int needed,
      BooleanSupplier stopAsked,
      Optional<Duration> longestWait) {
    this.workers = workers;
    this.readiness = readiness;
    this.timeout = timeout;
    this.needed = needed;
    this.stopAsked = stopAsked;
    this.longestWait = longestWait;
  }

  @Override
  public StepResults step(
      StepRequest request, ParameterUpdate announcement, boolean skipsDeclined) {
    long step = request.step();
    int least = workers.unforged(request, needed);
    MedianResponseTime half = workers.begin(request);
    long most = timeout.now().toNanos();
    workers.askIdle(announcement);
    workers.ask(announcement);
    awaitAnswers(most);
    Retries retries = new Retries(workers.links(), request::includes);
    if (!isEnough(request, least) && !stopAsked.getAsBoolean()) {
      LOG.warn(
          "step {}: {} proposals, {} are needed; {}",
          step,
          workers.board().proposals(),
          least,
          readiness.sites(retries.declined()).orElse("waiting"));
    }
    Waiting waiting = new Waiting(longestWait);
    long again = Math.min(most, longestWait.map(Duration::toNanos).orElse(most));
    while (!isEnough(request, least) && !stopAsked.getAsBoolean()) {
      if (skipsDeclined && retries.giveUp(step, least)) {
        timeout.took(half.elapsed());
        return collect(request);
      }
      waiting.look(() -> "step " + step + ": " + readiness.awaited(retries.declined()));
      workers.board().awaitPoke(Readiness.GLANCE);
      retries.reopenIfDue();
      if (workers.ask(announcement)) {
        awaitAnswers(again);
      }
    }
    timeout.took(half.elapsed());
    return isEnough(request, least) ? collect(request) : nothing();
  }

  /** The time does not run while most sites evaluate, since they cannot train meanwhile. */
  private void awaitAnswers(long nanos) {
    long end = System.nanoTime() + nanos;
    boolean stopping = false;
    boolean all = false;
    while (!all && end - System.nanoTime() > 0) {
      all =
          workers
              .board()
              .awaitAll(
                  Duration.ofNanos(Math.min(Readiness.GLANCE.toNanos(), end - System.nanoTime())));
      if (!stopping && stopAsked.getAsBoolean()) {
        stopping = true;
        end = Math.min(end, System.nanoTime() + STOP_WITHIN.toNanos());
      } else if (!all && !stopping && areMostScoring()) {
        end = System.nanoTime() + nanos;
      }
    }
  }

  private boolean areMostScoring() {
    return 2 * workers.links().stream().filter(NodeLink::isScoring).count()
        > workers.links().stream().filter(NodeLink::isReady).count();
  }

  /** Whether there are enough proposals, or too few can still arrive. */
  private boolean isEnough(StepRequest request, int least) {
    if (workers.links().stream().anyMatch(NodeLink::isSite)) {
      // Every site that takes part can still send one
      return workers.board().proposals() >= least
          || workers.receptions().stream().filter(one -> request.includes(one.worker())).count()
              < least;
    }
    long open = workers.receptions().stream().filter(one -> !one.isSettled()).count();
    return workers.board().proposals() >= least || workers.board().proposals() + open < least;
  }

  private StepResults collect(StepRequest request) {
    ImmutableList.Builder<WorkerResult> answers = ImmutableList.builder();
    for (ProposalReceiver reception : workers.receptions()) {
      Optional<WorkerResult> answer = reception.take();
      answer.ifPresent(answers::add);
      if (request.work().isAudit()) {
        continue;
      }
      if (answer.isPresent()) {
        workers.tallies().onTime(reception.worker());
      } else if (request.includes(reception.worker())) {
        workers.tallies().missing(reception.worker());
      }
    }
    return workers.results(answers.build());
  }

  /** Drops all proposals: the run stops before there are enough, so none may be applied. */
  private StepResults nothing() {
    workers.receptions().forEach(ProposalReceiver::abandon);
    return workers.results(ImmutableList.of());
  }
}
