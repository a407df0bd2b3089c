package dev.garrison.experiments;

/** How this process can reach the examples of a {@link Dataset}. */
public enum ExampleAccess {
  /** Any example can be read by its index. */
  RANDOM,
  /** The examples lie in shards, and come only in batches. The data set is a ShardedDataset. */
  STREAMED,
  /** The examples stay at the sites, and only their schema is known. */
  ABSENT
}
