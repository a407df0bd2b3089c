package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.StateNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
  /** Vectors of length d that an honest worker may keep, including its momentum. */
  private static final int OTHERS = 4;

  /** The same for a worker that runs a local attack, which may keep many steps. */
  private static final int OTHERS_ATTACKED = 1024;

  /** Vectors allowed for each one of length d, since there are short ones too. */
  private static final int VECTORS = 2;

  /** Most checkpoints that a node is left out of after it did not answer. */
  private static final int LONGEST_PAUSE = 64;

  private static final long SMALL = 1 << 16;

  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final long SLOWEST_BYTES_PER_SECOND = 10_000_000;

  private final RunSetup run;
  private final ImmutableSet<String> memories;
  private final ImmutableList<NodeLink> links;
  private final BooleanSupplier stopAsked;
  private final Map<NodeLink, Pause> pauses = new HashMap<>();
  private long request;

  /**
   * When a node that did not answer is asked again.
   *
   * @param until the first request that is sent to it again
   * @param length in requests; doubled each time
   */
  private record Pause(long until, int length) {}

  WorkerStates(
      RunSetup run, UpdateSpec update, ImmutableList<NodeLink> links, BooleanSupplier stopAsked) {
    this.run = run;
    this.memories = update.memories();
    this.links = links;
    this.stopAsked = stopAsked;
  }

  /**
   * Collects the state of all workers. If a node is busy or does not answer, its last known state
   * is used.
   */
  Map<String, float[]> collect() {
    request++;
    Map<NodeLink, StateReceiver> asked = new LinkedHashMap<>();
    for (NodeLink link : links) {
      if (link.receptions().values().stream().allMatch(ProposalReceiver::isFree)
          && !isPaused(link)) {
        link.askMemory(request, limits(link)).ifPresent(intake -> asked.put(link, intake));
      }
    }
    awaitSites(asked);
    long deadline = System.nanoTime() + PATIENCE.toNanos() + transferNanos();
    Map<String, float[]> all = new HashMap<>();
    for (NodeLink link : links) {
      Optional<Map<String, float[]>> own = Optional.empty();
      if (asked.containsKey(link)) {
        own = await(link, asked.get(link), deadline).filter(this::isUsable);
      }
      own.ifPresent(state -> distribute(link, state, WorkerBackup::collect));
      all.putAll(lastOf(link));
    }
    addMissingMemories(all);
    return all;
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
    for (NodeLink link : links) {
      distribute(link, state, WorkerBackup::restore);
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

  /**
   * Waits for each site while its state arrives, or an evaluation holds it up. Once the run is to
   * stop, neither earns it more time.
   */
  private void awaitSites(Map<NodeLink, StateReceiver> asked) {
    Map<NodeLink, ProgressDeadline> open = new HashMap<>();
    asked.keySet().stream()
        .filter(NodeLink::isSite)
        .forEach(link -> open.put(link, new ProgressDeadline(System.nanoTime())));
    while (!open.isEmpty()) {
      if (stopAsked.getAsBoolean()) {
        open.values().forEach(ProgressDeadline::freeze);
      }
      CompletableFuture.allOf(
              open.keySet().stream()
                  .map(link -> asked.get(link).result())
                  .toArray(CompletableFuture<?>[]::new))
          .completeOnTimeout(null, Readiness.GLANCE.toNanos(), TimeUnit.NANOSECONDS)
          .join();
      open.keySet()
          .removeIf(
              link ->
                  asked.get(link).result().isDone()
                      || open.get(link)
                          .isOver(System.nanoTime(), asked.get(link).bytes(), link.isScoring()));
    }
  }

  private Optional<Map<String, float[]>> await(NodeLink link, StateReceiver intake, long deadline) {
    CompletableFuture<Optional<Map<String, float[]>>> result = intake.result();
    long left = link.isSite() ? 0 : Math.max(0, deadline - System.nanoTime());
    Optional<Map<String, float[]>> own =
        result.copy().completeOnTimeout(Optional.empty(), left, TimeUnit.NANOSECONDS).join();
    if (!result.isDone()) {
      if (link.isSite()) {
        LogManager.getLogger()
            .warn(
                "{}: has not sent its state in time, so checkpoints keep the one before",
                link.node());
      } else {
        link.cut("does not say what its workers remember");
      }
      pause(link);
    } else if (own.isPresent()) {
      pauses.remove(link);
    }
    return own;
  }

  private boolean isPaused(NodeLink link) {
    Pause pause = pauses.get(link);
    return pause != null && request < pause.until();
  }

  /** Leaves a node out of the next checkpoints, so that they do not all wait for it. */
  private void pause(NodeLink link) {
    Pause before = pauses.get(link);
    int length = before == null ? 1 : Math.min(LONGEST_PAUSE, 2 * before.length());
    pauses.put(link, new Pause(request + 1 + length, length));
  }

  /** Whether all stages' memories have length d; any other length would spoil the checkpoint. */
  private boolean isUsable(Map<String, float[]> own) {
    return own.entrySet().stream()
        .filter(entry -> memories.stream().anyMatch(name -> entry.getKey().endsWith("/" + name)))
        .allMatch(entry -> entry.getValue().length == run.dimension());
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

  private ImmutableMap<Integer, StateReceiver.Limit> limits(NodeLink link) {
    return link.receptions().keySet().stream()
        .collect(ImmutableMap.toImmutableMap(worker -> worker, this::limit));
  }

  private StateReceiver.Limit limit(int worker) {
    int others = run.workers().attacked().contains(worker) ? OTHERS_ATTACKED : OTHERS;
    return new StateReceiver.Limit(SMALL + (long) run.dimension() * others, VECTORS * others);
  }

  private long transferNanos() {
    long bytes = (long) Float.BYTES * run.dimension() * run.workers().count();
    return TimeUnit.SECONDS.toNanos(1) * (bytes / SLOWEST_BYTES_PER_SECOND);
  }
}
