package dev.garrison.experiments;

import dev.garrison.core.Seed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Training examples in shards, of which a process may have only some. Their partition gives each
 * worker the numbers of its shards in place of the indices of its examples, and reading by index is
 * refused.
 */
public interface ShardedDataset extends Dataset {
  /** Returns the shards of a data set whose examples are streamed. */
  static Optional<ShardedDataset> of(Dataset data) {
    return data.access() == ExampleAccess.STREAMED
        ? Optional.of((ShardedDataset) data)
        : Optional.empty();
  }

  /** The number of examples in what a partition has assigned, for any data set. */
  static int examples(Dataset data, int[] assigned) {
    return of(data)
        .map(sharded -> IntStream.of(assigned).map(sharded::rows).sum())
        .orElse(assigned.length);
  }

  @Override
  default ExampleAccess access() {
    return ExampleAccess.STREAMED;
  }

  /** The number of shards. */
  int shards();

  /** The number of examples in a shard. */
  int rows(int shard);

  /** The number of examples of each class in some shards. */
  int[] classSizes(IntStream shards);

  /**
   * Verifies a worker's shards, and opens their endless, shuffled batches.
   *
   * @param order decides only whether the classes in these shards are balanced, and how
   * @throws dev.garrison.core.UserException naming a shard that is missing or not the expected one
   */
  BatchStream batches(int[] shards, Seed seed, BatchOrder order);

  /**
   * How one worker's shards differ most from the median, if that is enough to mislead a robust
   * rule.
   */
  Optional<String> skew(Map<Integer, int[]> shardsByWorker);

  /** A line with a remedy for each group of files that are left out, or far off the schema. */
  List<String> misfits();

  /** Returns the warnings of the program that wrote the shards. */
  List<String> warnings();

  /** The names of the largest of some shards. */
  String names(int[] shards);

  /** Whether the largest counts of rows are capped, since they may be false. */
  boolean capsCounts();

  /** The number of examples of each class in all shards, under that cap. */
  long[] cappedClassSizes();
}
