package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkArgument;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Fills the batches of one worker. The batch of a step is a pure function of the constructor's
 * arguments, the step and the batch's size, so any step can be asked for in any order; it is
 * cheapest in ascending order.
 *
 * <p>The shard is gone through again and again, each epoch in its own seeded order; a batch runs on
 * into the next epoch, so within an epoch every example comes exactly once. A shard may be smaller
 * than a batch. One thread at a time.
 */
public final class BatchSampler implements AutoCloseable {
  private final BatchStream stream;

  /**
   * @param data where examples come from
   * @param shard indices of the worker's examples, at least one; copied
   * @param seed this worker's own
   */
  public BatchSampler(Dataset data, int[] shard, Seed seed) {
    this(data, shard, seed, BatchOrder.SHUFFLED);
  }

  /**
   * As the other constructor.
   *
   * @param order of the examples
   */
  public BatchSampler(Dataset data, int[] shard, Seed seed, BatchOrder order) {
    checkArgument(shard.length > 0, "shard: expected at least 1 example, got none");
    Optional<ShardedDataset> sharded = ShardedDataset.of(data);
    if (sharded.isPresent()) {
      this.stream = sharded.get().batches(shard, seed, order);
      return;
    }
    for (int index : shard) {
      checkArgument(
          index >= 0 && index < data.size(),
          "shard: expected indices 0 to %s, got %s",
          data.size() - 1,
          index);
    }
    this.stream =
        data.stream(
            SeededPlan.endless(
                seed,
                switch (order) {
                  case SHUFFLED, REPLAYED -> new Epochs(shard, seed, order == BatchOrder.SHUFFLED);
                  case GIVEN -> wholeBatches(shard.clone());
                  case CONSECUTIVE -> stretches(IntStream.of(shard).sorted().toArray(), seed);
                  case BALANCED, SOFTLY_BALANCED -> new BalancedBatches(data, shard, seed, order);
                }));
  }

  /**
   * Fills a batch.
   *
   * @param step number of the step, from 0
   * @param batch of the data's shape; all its slots are written
   * @throws dev.garrison.core.UserException if an example cannot be read
   */
  public void fill(long step, Batch batch) {
    checkArgument(step >= 0, "step: expected at least 0, got %s", step);
    stream.read(step, batch);
  }

  @Override
  public void close() {
    stream.close();
  }

  /**
   * Batches in the order {@link BatchOrder#CONSECUTIVE}. After the shard's last example comes its
   * first.
   */
  private static SeededPlan.Selection stretches(int[] shard, Seed seed) {
    return (number, indices) -> {
      long first = seed.derive("stretch", number).random().nextInt(shard.length);
      Arrays.setAll(indices, slot -> shard[(int) ((first + slot) % shard.length)]);
    };
  }

  /** Batches in the order {@link BatchOrder#GIVEN}. A shard smaller than a batch repeats in it. */
  static SeededPlan.Selection wholeBatches(int[] shard) {
    return (number, indices) -> {
      int first = (int) (number % Math.max(1, shard.length / indices.length)) * indices.length;
      Arrays.setAll(indices, slot -> shard[(first + slot) % shard.length]);
    };
  }
}
