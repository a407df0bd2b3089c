package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.space.Row;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.runner.config.RunConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the workers whose proposals are all zeros in more than half of their rounds. The counts
 * begin anew when a run resumes. Not thread-safe.
 *
 * <p>A gradient may vanish once the model fits, and any proposal once an attack has ruined the
 * model. In such runs, a worker is cleared by its first change.
 */
final class IdleWorkers {
  private static final int MAX_NAMES = 10;

  private final WorkerPool pool;
  private final IntPredicate attacks;
  private final boolean sendsDeltas;
  private final boolean isAttacked;
  private final long[] rounds;
  private final long[] idleRounds;
  private long firstStep = -1;

  /**
   * Follows a pool whose sender i belongs to worker i mod n.
   *
   * @param attacks selects the workers with a simulated local attack, whose zeros are intended
   */
  IdleWorkers(RunConfig config, WorkerPool pool, IntPredicate attacks) {
    this.pool = pool;
    this.attacks = attacks;
    sendsDeltas = config.sendsDeltas();
    isAttacked = !config.population().faulty().isEmpty();
    rounds = new long[config.population().workers()];
    idleRounds = new long[rounds.length];
  }

  /** Counts the answers that no adversary has forged. Steps count from 0. */
  void noteStep(long step, List<WorkerResult> honest) {
    firstStep = firstStep < 0 ? step : firstStep;
    List<WorkerResult> watched =
        honest.stream().filter(answer -> isWatched(answer.worker())).toList();
    boolean[] isZero = areZero(watched.stream().map(WorkerResult::proposal).toList());
    for (int k = 0; k < isZero.length; k++) {
      int worker = watched.get(k).worker() % rounds.length;
      rounds[worker]++;
      idleRounds[worker] += isZero[k] ? 1 : 0;
    }
  }

  private boolean isWatched(int sender) {
    return !isCleared(sender % rounds.length) && !attacks.test(sender);
  }

  private boolean isCleared(int worker) {
    return (!sendsDeltas || isAttacked) && idleRounds[worker] < rounds[worker];
  }

  private static boolean[] areZero(List<Payload> proposals) {
    boolean[] isZero = new boolean[proposals.size()];
    if (!proposals.isEmpty() && proposals.getFirst() instanceof Payload.Resident(Row first)) {
      Row[] rows = proposals.stream().map(Payload::handle).toArray(Row[]::new);
      double[] squared = first.space().squaredNorms(rows);
      for (int k = 0; k < isZero.length; k++) {
        isZero[k] = squared[k] == 0;
      }
    } else {
      for (int k = 0; k < isZero.length; k++) {
        isZero[k] = isZero(proposals.get(k));
      }
    }
    return isZero;
  }

  private static boolean isZero(Payload proposal) {
    if (proposal instanceof Payload.Signs signs) {
      return signs.row().countSilent() == signs.dimension();
    }
    for (float value : proposal.toFloats()) {
      if (value != 0) {
        return false;
      }
    }
    return true;
  }

  /** Forgets a seat's holder, so that its successor is not blamed. */
  void forget(int seat) {
    rounds[seat] = 0;
    idleRounds[seat] = 0;
  }

  /** Returns a line that names the idle workers and the likely causes. */
  Optional<String> warning() {
    int[] idle =
        IntStream.range(0, rounds.length)
            .filter(worker -> !isCleared(worker) && 2 * idleRounds[worker] > rounds[worker])
            .toArray();
    if (idle.length == 0) {
      return Optional.empty();
    }
    String since = firstStep > 0 ? " after step " + firstStep : "";
    return Optional.of(
        "%s sent no change in %s%s, which holds the model back; look for %s"
            .formatted(names(idle), counts(idle), since, causes()));
  }

  private String names(int[] idle) {
    boolean areSites = pool instanceof SeatedPool;
    List<String> names =
        IntStream.of(idle)
            .limit(MAX_NAMES)
            .mapToObj(worker -> areSites ? pool.place(worker) : Integer.toString(worker))
            .toList();
    if (idle.length == 1) {
      return (areSites ? "" : "Worker ") + names.getFirst();
    }
    boolean isCut = idle.length > MAX_NAMES;
    return (areSites ? "" : "Workers ")
        + String.join(", ", isCut ? names : names.subList(0, names.size() - 1))
        + " and "
        + (isCut ? (idle.length - MAX_NAMES) + " more" : names.getLast());
  }

  private String counts(int[] idle) {
    int first = idle[0];
    if (IntStream.of(idle)
        .allMatch(
            worker -> rounds[worker] == rounds[first] && idleRounds[worker] == idleRounds[first])) {
      return "%d of %d rounds".formatted(idleRounds[first], rounds[first]);
    }
    return "%d of their %d rounds in total"
        .formatted(
            IntStream.of(idle).mapToLong(worker -> idleRounds[worker]).sum(),
            IntStream.of(idle).mapToLong(worker -> rounds[worker]).sum());
  }

  private String causes() {
    if (sendsDeltas) {
      return "fewer examples than a batch with drop_last=True, a missing optimizer.step(), an"
          + " optimizer over another copy of the model, or a rate too small to change a weight";
    }
    return "a loss that does not depend on the trained weights, or units that are dead or saturated";
  }
}
