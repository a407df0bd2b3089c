package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.garrison.cluster.WorkerPool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Finds the workers whose machines round differently from most, by the hashes of a probe gradient.
 * A hash is only a claim, so it never ends a run, and never makes a proposal count. One thread.
 */
final class Roundings {
  private static final Logger LOG = LogManager.getLogger();
  private final WorkerPool pool;
  private final int workers;
  private final String consequence;
  private final Set<String> named = new HashSet<>();

  /** Takes the consequence of a difference for this run, for the warning. */
  Roundings(WorkerPool pool, int workers, String consequence) {
    this.pool = pool;
    this.workers = workers;
    this.consequence = consequence;
  }

  /**
   * Returns the workers outside the largest group of equal hashes, and warns once of each machine.
   * An unknown hash excuses nobody.
   */
  ImmutableSet<Integer> unusual(Set<Integer> leftOut) {
    Map<Long, List<Integer>> groups = new LinkedHashMap<>();
    IntStream.range(0, workers)
        .filter(id -> !leftOut.contains(id))
        .forEach(id ->
            pool.probeHash(id)
                .ifPresent(
                    hash -> groups.computeIfAbsent(hash, unused -> new ArrayList<>()).add(id)));
    if (groups.size() < 2) {
      return ImmutableSet.of();
    }
    List<Integer> most = Collections.max(groups.values(), Comparator.comparingInt(List::size));
    groups.values().remove(most);
    ImmutableSet<Integer> others = ImmutableSet.copyOf(Iterables.concat(groups.values()));
    for (int worker : others) {
      if (named.add(pool.place(worker))) {
        LOG.warn(
            "{} computes other bits than {}, as another kind of processor or GPU does, so {}; use one kind,"
                + " or try ONEDNN_MAX_CPU_ISA=AVX2 on all nodes",
            pool.place(worker),
            pool.place(most.get(0)),
            consequence);
      }
    }
    return others;
  }
}
