package dev.garrison.experiments.partitions;

import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Sorted by target and cut into equal parts (sizes differ by at most one): the most different
 * workers there can be. Equal targets keep their order; nothing is drawn. Every example goes to
 * exactly one worker. Needs an example per worker. Immutable, any thread.
 */
@Plugin(name = "sorted", summary = "sorted by label and cut: workers as different as can be")
public final class Sorted implements Partition {
  /** No arguments. */
  public Sorted() {}

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    Shards.check("sorted", data, workers);
    int[] order = Shards.byTarget(data, IntStream.range(0, data.size()).toArray());
    int[][] shards = new int[workers][];
    Arrays.setAll(shards, w -> Shards.part(order, workers, w));
    return shards;
  }
}
