package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.ArrivalWindow;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Takes the first proposals that arrive, also those that were asked for at earlier steps. */
final class AsynchronousSteps implements Steps {
  private final Map<Integer, Long> ages = new HashMap<>();
  private final RemoteWorkers workers;
  private final Readiness readiness;
  private final ArrivalWindow window;
  private final BooleanSupplier stopAsked;
  private final Optional<Duration> longestWait;

  AsynchronousSteps(
      RemoteWorkers workers,
      Readiness readiness,
      ArrivalWindow window,
      BooleanSupplier stopAsked,
      Optional<Duration> longestWait) {
    this.workers = workers;
    this.readiness = readiness;
    this.window = window;
    this.stopAsked = stopAsked;
    this.longestWait = longestWait;
  }

  @Override
  public StepResults step(
      StepRequest request, ParameterUpdate announcement, boolean skipsDeclined) {
    long start = System.nanoTime();
    List<ResponseTimer.Split> splits = new ArrayList<>();
    workers.begin(request);
    long wanted = workers.unforged(request, window.buffer());
    Map<Integer, WorkerResult> came = new TreeMap<>();
    long count = 0;
    // More may have arrived than the buffer holds, and no id must be preferred
    List<WorkerCounts> turns = workers.tallies().counts();
    List<ProposalReceiver> byTurns =
        ImmutableList.sortedCopyOf(
            Comparator.comparingLong(one -> turns.get(one.worker()).onTime()),
            workers.receptions());
    Waiting waiting = new Waiting(longestWait);
    Retries retries =
        new Retries(
            workers.links(), worker -> request.includes(worker) && !came.containsKey(worker));
    while (count < wanted && !stopAsked.getAsBoolean()) {
      workers.ask(announcement);
      for (ProposalReceiver reception : byTurns) {
        Optional<WorkerResult> next = count < wanted ? reception.takeArrived() : Optional.empty();
        if (next.isEmpty()) {
          continue;
        }
        Optional<WorkerResult> weighted = weigh(next.get(), request.step() - reception.asked());
        if (weighted.isPresent()) {
          came.put(reception.worker(), weighted.get());
          workers.tallies().onTime(reception.worker());
          reception.timer().split().ifPresent(splits::add);
          count++;
        } else {
          reception.reopen();
        }
      }
      if (count < wanted) {
        if (skipsDeclined && retries.giveUp(request.step(), wanted - count)) {
          break;
        }
        waiting.look(() -> "step " + request.step() + ": " + readiness.awaited(retries.declined()));
        workers.board().awaitPoke(Readiness.GLANCE);
        retries.reopenIfDue();
      }
    }
    ImmutableList<WorkerResult> answers = ImmutableList.copyOf(came.values());
    if (count < wanted) {
      // There are too few, so none may be applied
      answers.forEach(workers::drop);
      return workers.results(ImmutableList.of());
    }
    workers.waits().addAsynchronousStep(System.nanoTime() - start, splits);
    // A worker that is still computing is not missing
    for (NodeLink link : workers.links()) {
      link.receptions().values().stream()
          .filter(one ->
              !came.containsKey(one.worker())
                  && one.isFree()
                  && (one.isSettled() || !link.isReady()))
          .forEach(one -> workers.tallies().missing(one.worker()));
    }
    return workers.results(answers);
  }

  /** Returns the weighted proposal, or drops it if it does not count. */
  private Optional<WorkerResult> weigh(WorkerResult answer, long staleness) {
    ages.put(answer.worker(), staleness);
    float weight = (float) window.weight().applyAsDouble(staleness);
    if (weight == 0) {
      workers.tallies().late(answer.worker());
      workers.drop(answer);
      return Optional.empty();
    }
    return Optional.of(weight == 1 ? answer : workers.scaled(answer, weight));
  }

  @Override
  public long staleness(int worker) {
    return ages.getOrDefault(worker, 0L);
  }
}
