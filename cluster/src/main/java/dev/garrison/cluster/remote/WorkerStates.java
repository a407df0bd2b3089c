package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.pools.RestoringPool;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.StateKeys;
import dev.garrison.core.StateNames;
import dev.garrison.core.Stateful;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.apache.logging.log4j.LogManager;

/**
 * Moves the workers' state between their nodes, their backups and the checkpoints. One thread, the
 * training loop's.
 */
final class WorkerStates {
  /** The vectors of length d that an attack may keep, unless it is declared. */
  private static final int UNKNOWN_ATTACK = 1024;

  private final RunSetup run;
  private final ImmutableSet<String> memories;
  private final ImmutableList<NodeLink> links;
  private final BooleanSupplier stopAsked;
  private final StateLimit honest;
  private final Map<Integer, StateLimit> attackers = new HashMap<>();
  private final Map<NodeLink, DelayAccount> delays = new HashMap<>();
  private int byzantine;
  private long pause = ProgressDeadline.PAUSE;
  private boolean isEnding;
  private boolean hasCollectedLast;
  private long request;

  /**
   * A request for the state of a node's workers.
   *
   * @param sentBefore the bytes that the node had taken until then
   */
  private record Transfer(NodeLink link, StateReceiver receiver, long sentBefore) {
    /** Counts both directions, since the request may wait behind a state that is restored. */
    long movedBytes() {
      return receiver.bytes() + link.traffic().sent() - sentBefore;
    }

    Optional<Map<String, float[]>> state() {
      return receiver.result().getNow(Optional.empty());
    }

    int workers() {
      return link.receptions().size();
    }
  }

  WorkerStates(
      RunSetup run, UpdateSpec update, ImmutableList<NodeLink> links, BooleanSupplier stopAsked) {
    this.run = run;
    this.memories = update.memories();
    this.links = links;
    this.stopAsked = stopAsked;
    this.honest = StateLimit.of(update, run.codec().codec(), run.dimension());
    for (int worker : run.workers().attacked()) {
      attackers.put(worker, honest.withAttacks(UNKNOWN_ATTACK));
    }
  }

  /** As {@link RestoringPool#declareAttacks}. */
  void declareAttacks(int worker, List<Class<?>> attacks, long keptVectors) {
    boolean haveState = attacks.stream().anyMatch(Stateful.class::isAssignableFrom);
    attackers.put(worker, haveState ? honest.withAttacks(keptVectors) : honest);
  }

  /** As {@link RestoringPool#declareByzantine}. */
  void declareByzantine(int workers) {
    byzantine = workers;
  }

  /** As {@link RemotePool#limitStatePause}. */
  void limitPause(Duration limit) {
    pause = Math.min(pause, limit.toNanos());
  }

  /** As {@link RestoringPool#expectLastState}. */
  void expectLast() {
    isEnding = true;
  }

  /**
   * Collects the state of all workers. If a node is busy, skipped or too slow, its last known state
   * is used.
   */
  Map<String, float[]> collect() {
    request++;
    // An ending run may ask several times, and the state stays the same
    boolean isLast = (isEnding || stopAsked.getAsBoolean()) && !hasCollectedLast;
    hasCollectedLast |= isLast;
    List<Transfer> transfers = new ArrayList<>();
    int skippedWorkers = 0;
    for (NodeLink link : links) {
      if (delaysOf(link).skips(System.nanoTime(), isLast)) {
        skippedWorkers += link.receptions().size();
      } else if (link.receptions().values().stream().allMatch(WorkerStates::canBeAsked)) {
        long sent = link.traffic().sent();
        link.askMemory(request, limits(link))
            .ifPresent(receiver -> transfers.add(new Transfer(link, receiver, sent)));
      }
    }
    receive(transfers, skippedWorkers);
    Map<String, float[]> all = new HashMap<>();
    links.forEach(link -> all.putAll(lastOf(link)));
    addMissingMemories(all);
    return all;
  }

  private static boolean canBeAsked(ProposalReceiver worker) {
    return worker.isFree() && !worker.hasOverrun();
  }

  /**
   * Makes the workers resume from a saved state.
   *
   * @throws IllegalArgumentException if a stage's memory is missing or has the wrong length
   */
  void restore(Map<String, float[]> state) {
    for (String name : memories) {
      for (int worker = 0; worker < run.workers().count(); worker++) {
        checkMemory(worker, name, state);
      }
    }
    // After a change of codec, a worker would keep the old one's remainder, and send it back
    Map<String, float[]> usable =
        honest.names().contains(StateKeys.UNSENT)
            ? state
            : Maps.filterKeys(state, name -> !name.matches("worker\\d+/" + StateKeys.UNSENT));
    for (NodeLink link : links) {
      distribute(link, usable, WorkerBackup::restore);
      link.sendMemory();
    }
  }

  private void checkMemory(int worker, String name, Map<String, float[]> state) {
    float[] saved = state.get(key(worker, name));
    if (!run.workers().silent().contains(worker)) {
      if (saved == null) {
        throw new IllegalArgumentException(
            "worker " + worker + ": no " + name + " in the saved state");
      }
      if (saved.length != run.dimension()) {
        throw new IllegalArgumentException(
            name + ": expected length " + run.dimension() + ", got " + saved.length);
      }
    }
  }

  /** Hands each backup of a node its worker's part of a state. */
  private static void distribute(
      NodeLink link,
      Map<String, float[]> state,
      BiConsumer<WorkerBackup, Map<String, float[]>> action) {
    for (ProposalReceiver one : link.receptions().values()) {
      action.accept(one.backup(), StateNames.unprefix("worker" + one.worker(), state));
    }
  }

  /** Hands the states that arrive in time to the backups, and charges each node its delay. */
  private void receive(List<Transfer> transfers, int skippedWorkers) {
    StateWait wait = new StateWait(System.nanoTime(), byzantine, pause);
    Map<Transfer, Long> ends = await(transfers, skippedWorkers, wait);
    long now = System.nanoTime();
    for (Transfer transfer : transfers) {
      boolean hasEnded = ends.containsKey(transfer);
      Optional<Map<String, float[]>> state = hasEnded ? transfer.state() : Optional.empty();
      state.ifPresent(own -> distribute(transfer.link(), own, WorkerBackup::collect));
      long delay = wait.delayBy(ends.getOrDefault(transfer, now));
      delaysOf(transfer.link()).charge(now, delay, state.isPresent());
      if (!hasEnded) {
        giveUp(transfer);
      }
    }
  }

  /** Returns when each transfer ended, and leaves out those that have not ended in time. */
  private Map<Transfer, Long> await(List<Transfer> transfers, int skippedWorkers, StateWait wait) {
    Map<Transfer, Long> ends = new HashMap<>();
    List<Transfer> open = new ArrayList<>(transfers);
    boolean isOver = false;
    while (!open.isEmpty() && !isOver) {
      if (stopAsked.getAsBoolean()) {
        wait.freeze();
      }
      CompletableFuture.allOf(
              open.stream()
                  .map(one -> one.receiver().result())
                  .toArray(CompletableFuture<?>[]::new))
          .completeOnTimeout(null, Readiness.GLANCE.toNanos(), TimeUnit.NANOSECONDS)
          .join();
      long now = System.nanoTime();
      for (Transfer transfer : open) {
        if (transfer.receiver().result().isDone()) {
          ends.put(transfer, now);
          transfer.state().ifPresent(state -> wait.delivered(now, transfer.workers()));
        }
      }
      open.removeIf(ends::containsKey);
      isOver =
          wait.isOver(
              now,
              skippedWorkers + open.stream().mapToInt(Transfer::workers).sum(),
              transfers.stream().mapToLong(Transfer::movedBytes).sum(),
              open.stream().anyMatch(one -> one.link().isScoring()));
    }
    return ends;
  }

  /** A node that has begun to send stays connected, since a new connection would reset it. */
  private static void giveUp(Transfer transfer) {
    NodeLink link = transfer.link();
    if (link.isSite() || transfer.receiver().bytes() > 0) {
      LogManager.getLogger()
          .warn(
              "{}: has not sent its state in time, so checkpoints keep the one before",
              link.node());
    } else {
      link.cut("does not say what its workers remember");
    }
  }

  private DelayAccount delaysOf(NodeLink link) {
    return delays.computeIfAbsent(link, unused -> new DelayAccount(System.nanoTime(), byzantine));
  }

  private Map<String, float[]> lastOf(NodeLink link) {
    Map<String, float[]> own = new HashMap<>();
    for (ProposalReceiver one : link.receptions().values()) {
      own.putAll(StateNames.prefix("worker" + one.worker(), one.backup().state()));
    }
    return own;
  }

  /** Adds a memory of zeros for each worker that has never sent its own. */
  private void addMissingMemories(Map<String, float[]> all) {
    for (String name : memories) {
      links.stream()
          .flatMap(link -> link.receptions().keySet().stream())
          .forEach(
              worker -> all.computeIfAbsent(key(worker, name), n -> new float[run.dimension()]));
    }
  }

  private static String key(int worker, String name) {
    return "worker" + worker + "/" + name;
  }

  private ImmutableMap<Integer, StateLimit> limits(NodeLink link) {
    return Maps.toMap(link.receptions().keySet(), worker -> attackers.getOrDefault(worker, honest));
  }
}
