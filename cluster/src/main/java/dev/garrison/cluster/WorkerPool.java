package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.Stateful;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.Parameters;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The workers as the parameter server sees them: it sends parameters and gets a proposal from each.
 *
 * <p>Its state consists of the workers' momenta and the state of their local attacks. One thread,
 * the training loop's, calls all methods.
 */
public interface WorkerPool extends Stateful, AutoCloseable {
  /** Runs a step in which every worker computes a gradient. */
  default StepResults step(long step, Parameters parameters) {
    return step(StepRequest.of(step, parameters));
  }

  /**
   * Runs one step: every participant works on its own batches of that step. Waits until all have
   * answered or the step's time is over. Participants that have not answered are missing from the
   * results, and from those of later steps until they are done. Other workers are not asked, and
   * their counts do not change.
   *
   * @param request its parameters are not closed here
   * @return the answers; closed by the caller
   */
  StepResults step(StepRequest request);

  /**
   * Waits until all workers are ready, or enough of them.
   *
   * @param patience how long to wait for the others once there are enough
   * @throws dev.garrison.core.UserException if they refuse
   */
  default void awaitReady(Duration patience) {}

  /** Whether the workers are in other processes, so that it takes time to collect their state. */
  default boolean isRemote() {
    return false;
  }

  /** Steps since the parameters at which a worker computed its answer in the latest step. */
  default long staleness(int worker) {
    return 0;
  }

  /** The machine on which a worker computes, in words for people. */
  default String place(int worker) {
    return "this process";
  }

  /**
   * A hash of one fixed gradient on a worker's machine, as that claims it; empty if unknown. Honest
   * workers with different hashes round differently.
   */
  default OptionalLong probeHash(int worker) {
    return OptionalLong.empty();
  }

  /** The other processes that have said that oneDNN failed its check there, in words for people. */
  default ImmutableSet<String> kernelFallbacks() {
    return ImmutableSet.of();
  }

  /**
   * The counts of each of the n workers so far, by id. If a colluding adversary forges a worker's
   * proposals, its counts stay 0.
   */
  ImmutableList<WorkerCounts> counts();

  /** The traffic so far. */
  TrafficCounts traffic();

  /**
   * Returns where the steps' time went so far; empty unless the workers are on Garrison's nodes.
   */
  @Internal
  default Optional<WaitTimes> waitTimes() {
    return Optional.empty();
  }

  /** Stops the workers. Answers that have not arrived are dropped. */
  @Override
  void close();
}
