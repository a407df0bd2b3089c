package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import java.util.Optional;

/**
 * The memory that a run needs on its device in bytes, estimated before the first step. A device
 * never changes a vector, so a row takes two while it is rewritten.
 *
 * @param rows the parameters, the optimizer's slots, and the first step's proposals, momenta,
 *     history and aggregate: certain
 * @param others later workers' momenta and history, the rows of pre-aggregators and attacks, and
 *     what the model computes for a batch
 */
record DeviceNeed(long rows, long others) {
  /** What a rule or an attack may keep beside its sets of n rows. */
  private static final int SPARE_VECTORS = 8;

  /**
   * Estimates the need of a parameter server.
   *
   * @param space of its rows, as {@link RowPlacement} chose it
   */
  static DeviceNeed of(TrainerParts parts, WorkerPlan plan, Aggregator defence, RowSpace space) {
    Replica replica = parts.replica();
    RunConfig config = parts.sending();
    long vector = (long) Float.BYTES * replica.dimension();
    int participants = config.rounds().participants();
    long inputs = (long) participants * parts.experiment().train().shape().features();
    long batches =
        Float.BYTES * (inputs + replica.gradientValues()) * parts.experiment().batchSize();
    if (space.isHeap()) {
      return new DeviceNeed(2 * vector, participants * vector + batches);
    }
    int computing = plan.settings().count() - plan.settings().silent().size();
    int heard = Math.min(computing, participants);
    long memories = plan.update().memories().size();
    long model = 1L + plan.optimizer().slots().size();
    long firstHistory = MemoryNeed.keptVectors(defence, heard) - MemoryNeed.keptVectors(defence, 0);
    long certain = model + (1 + memories) * heard + firstHistory + 1;

    long history = MemoryNeed.keptVectors(defence, MemoryNeed.heardInRun(config));
    // Each stage keeps its rows, and one stage at a time rewrites them
    int stages = config.preAggregators().size();
    long ofStages = stages == 0 ? 0 : (stages + 1L) * participants;
    // A searching attack runs a second defence
    long ofAttack = plan.forgingAttack().isPresent() ? ofStages + history + SPARE_VECTORS : 0;
    long ofWorkers = memories * (computing - heard) + participants - heard;
    // A checkpoint or an evaluation keeps an earlier model while the next one is written
    long passing = 2 * model + SPARE_VECTORS;
    long others = ofWorkers + history - firstHistory + ofStages + ofAttack + passing;
    return new DeviceNeed(certain * vector, others * vector + batches);
  }

  long total() {
    return rows + others;
  }

  /**
   * Compares the need with the bytes that the device has.
   *
   * @return a warning if memory will be tight
   * @throws UserException if it cannot fit
   */
  Optional<String> check(long memory) {
    if (total() <= memory) {
      return Optional.empty();
    }
    String reason =
        "the model, proposals, momenta and history take %s, the rest about %s, and it has %s; lower --nb-workers, take a smaller model or batch-size, or keep the rows on the Java heap with GARRISON_ROWS=heap"
            .formatted(MemoryNeed.gib(rows), MemoryNeed.gib(others), MemoryNeed.gib(memory));
    if (rows > memory) {
      throw new UserException("this run does not fit into the device's memory: " + reason);
    }
    return Optional.of("this run may not fit into the device's memory: " + reason);
  }
}
