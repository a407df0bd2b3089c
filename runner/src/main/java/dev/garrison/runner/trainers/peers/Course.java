package dev.garrison.runner.trainers.peers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * How a round goes: which node makes a local step when, and who exchanges with whom. One thread.
 */
interface Course extends AutoCloseable {
  /**
   * What happened in a round.
   *
   * @param done what those nodes did that made a local step, by id
   * @param missing nodes that were to be heard and were not
   * @param malformed nodes that sent what is no proper message
   * @param exchanging time in which nodes combined what they heard, in ns
   * @param waiting time in which a node sent to its neighbours and waited for them, in ns
   */
  record Round(
      ImmutableSortedMap<Integer, LocalTraining.Done> done,
      ImmutableList<Integer> missing,
      ImmutableList<Integer> malformed,
      long exchanging,
      long waiting) {}

  /**
   * Lets a node that has fallen behind skip to its neighbours' round.
   *
   * @param round the one that is due
   * @param models by node, changed
   * @return the round to make next
   */
  default long rejoin(long round, Rejoining rule, float[][] models) {
    return round;
  }

  /** Whether the one node in this process had lost all its neighbours in the last round. */
  default boolean isAlone() {
    return false;
  }

  /** Whether a neighbour has finished first, among nodes that never wait for each other. */
  default boolean isFinishingLate() {
    return false;
  }

  /**
   * Makes a round.
   *
   * @param round its number, from 0
   * @param models by node, changed; null for those that are not in this process
   * @param step changes a model by a gradient
   */
  Round round(long round, float[][] models, LocalTraining.Step step);

  /**
   * Waits for nodes in other processes, if there are any.
   *
   * @param alone whether to begin even if nobody comes, since the others may be done
   * @param limit if present, the wait fails after this time without any neighbour
   * @param stop ends the wait
   */
  default void awaitReady(boolean alone, Optional<Duration> limit, BooleanSupplier stop) {}

  /** The traffic so far. */
  TrafficCounts traffic();

  /**
   * What it tells of the last round, by TensorBoard tag.
   *
   * @param models by node, after that round
   */
  default Map<String, Float> summary(float[][] models) {
    return Map.of();
  }

  @Override
  default void close() {}
}
