package dev.garrison.cluster.remote;

import com.google.common.base.Ticker;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.MedianResponseTime;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.StepTimeout;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.WorkerResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A step ends when all workers asked have answered, or at its timeout if there are enough
 * proposals. With fewer it continues, and nodes that reconnect are asked for it too. Sites that
 * answered without a proposal are asked again.
 *
 * <p>With {@link OwnerWaits}, a step does not wait for a worker that has overrun the timeout, and a
 * stop request discards the step rather than leave out a worker that is still in time.
 *
 * <p>Nodes are asked by a {@link Timetable}. Sites and auditors are asked at once.
 */
final class SynchronousSteps implements Steps {
  private static final Logger LOG = LogManager.getLogger();

  /** How long a running step may still take once the run is to stop. */
  private static final Duration STOP_WITHIN = Duration.ofSeconds(5);

  private final RemoteWorkers workers;
  private final Readiness readiness;
  private final StepTimeout timeout;
  private final Timetable timetable = new Timetable();
  private final Waiting longSteps = new Waiting(Optional.empty());
  private final int needed;
  private final BooleanSupplier stopAsked;
  private final Optional<Duration> longestWait;
  private final Ticker clock;

  private Optional<OwnerWaits> owners = Optional.empty();

  /** How long half of the workers took in the latest step that asked all nodes at once. */
  private Duration responseAtOnce = Duration.ZERO;

  SynchronousSteps(
      RemoteWorkers workers,
      Readiness readiness,
      StepTimeout timeout,
      int needed,
      BooleanSupplier stopAsked,
      Optional<Duration> longestWait,
      Ticker clock) {
    this.clock = clock;
    this.workers = workers;
    this.readiness = readiness;
    this.timeout = timeout;
    this.needed = needed;
    this.stopAsked = stopAsked;
    this.longestWait = longestWait;
  }

  @Override
  public void accountTo(OwnerWaits waits) {
    owners = Optional.of(waits);
  }

  @Override
  public StepResults step(
      StepRequest request, ParameterUpdate announcement, boolean skipsDeclined) {
    long step = request.step();
    int least = workers.unforged(request, needed);
    MedianResponseTime half = workers.begin(request);
    long most = timeout.now().toNanos();
    owners.ifPresent(waits -> waits.beginStep(most));
    workers.askIdle(announcement);
    List<StepRequests.Request> toSend = workers.requests(announcement);
    boolean usesTimetable = !request.work().isAudit() && !hasSites();
    long gap = usesTimetable ? timetable.gap(toSend.size(), most) : 0;
    StepRequests requests = new StepRequests(workers.board(), gap, most, clock::read);
    requests.send(toSend, stopAsked);
    longSteps.beginAgain();
    boolean inTime = awaitAnswers(step, most, requests, least) && !requests.anyExpired();
    if (stopAsked.getAsBoolean() && !awaitedOwners().isEmpty()) {
      return nothing();
    }
    StepTiming timing = requests.timing();
    if (usesTimetable && inTime) {
      timetable.finished(timing);
    } else if (usesTimetable) {
      timetable.timedOut();
    }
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
        awaitAnswers(step, again, StepRequests.none(workers.board()), least);
      }
    }
    adaptTimeout(half, timing);
    workers.waits().addStep(requests.elapsed(), timing.span(), requests.splits());
    return isEnough(request, least) ? collect(request) : nothing();
  }

  /** Nodes that are asked in turn answer sooner, which must not shorten an adaptive timeout. */
  private void adaptTimeout(MedianResponseTime half, StepTiming timing) {
    if (timing.gap() == 0) {
      responseAtOnce = half.elapsed();
      timeout.took(responseAtOnce);
    } else {
      timeout.took(Comparators.max(responseAtOnce, Duration.ofNanos(timing.medianResponse())));
    }
  }

  /**
   * Returns whether no answer is pending any more. The time does not run while most sites evaluate,
   * since they cannot train meanwhile.
   */
  private boolean awaitAnswers(long step, long nanos, StepRequests requests, int least) {
    long charged = clock.read();
    long end = charged + nanos;
    boolean stopping = false;
    boolean all = false;
    while (!all && end - charged > 0) {
      Set<ProposalReceiver> awaited = awaitedOwners();
      long left = Math.min(Readiness.GLANCE.toNanos(), end - charged);
      all = workers.board().awaitAll(Duration.ofNanos(requests.untilNextDeadline(left)));
      long now = clock.read();
      boolean isPaused = !all && !stopping && areMostScoring();
      if (owners.isPresent() && !isPaused) {
        owners.get().charge(awaited, now - charged);
      }
      charged = now;
      if (!all && workers.board().proposals() >= least) {
        requests.expireOverdue();
      }
      if (!all) {
        longSteps.look(() -> "step " + step + ": " + readiness);
      }
      if (!stopping && stopAsked.getAsBoolean()) {
        stopping = true;
        end = Math.min(end, clock.read() + STOP_WITHIN.toNanos());
      } else if (isPaused) {
        end = now + nanos;
      }
    }
    all &= workers.receptions().stream().noneMatch(ProposalReceiver::isPending);
    if (!all) {
      workers.receptions().forEach(ProposalReceiver::stopAwaitingDatagrams);
    }
    return all;
  }

  private Set<ProposalReceiver> awaitedOwners() {
    return owners.map(OwnerWaits::awaited).orElse(Set.of());
  }

  private boolean hasSites() {
    return workers.links().stream().anyMatch(NodeLink::isSite);
  }

  private boolean areMostScoring() {
    return 2 * workers.links().stream().filter(NodeLink::isScoring).count()
        > workers.links().stream().filter(NodeLink::isReady).count();
  }

  /** Whether there are enough proposals, or too few can still arrive. */
  private boolean isEnough(StepRequest request, int least) {
    if (hasSites()) {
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
    if (!request.work().isAudit()) {
      owners.ifPresent(OwnerWaits::endStep);
    }
    return workers.results(answers.build());
  }

  /** Drops all proposals: the run stops before there are enough, so none may be applied. */
  private StepResults nothing() {
    workers.receptions().forEach(ProposalReceiver::abandon);
    return workers.results(ImmutableList.of());
  }
}
