package dev.garrison.experiments.shards;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import java.util.Arrays;

/**
 * Takes one row of each of a worker's classes in every round. Each class goes through its own rows
 * in shuffled epochs. Stored runs depend on this order. One thread.
 */
record BalancedRows(ClassIndex index, Seed origin) implements BatchPlan {
  static BatchStream batches(ShardFormat format, WorkerRows rows, Seed seed) {
    ClassIndex index = new ClassIndex(rows);
    try {
      BatchStream stream = format.batches(rows, new BalancedRows(index, seed));
      return new BatchStream() {
        @Override
        public void read(long number, Batch batch) {
          stream.read(number, batch);
        }

        @Override
        public void close() {
          try (index) {
            stream.close();
          }
        }
      };
    } catch (RuntimeException e) {
      index.close();
      throw e;
    }
  }

  @Override
  public void examples(long number, int[] indices) {
    long first = Math.multiplyExact(number, indices.length);
    Arrays.setAll(indices, slot -> rowAt(first + slot));
  }

  private int rowAt(long position) {
    long round = position / index.classes();
    int k =
        new Permutation(index.classes(), origin.derive("round", round))
            .at((int) (position % index.classes()));
    int size = index.size(k);
    return index.row(
        k, new Permutation(size, origin.derive("class", k, round / size)).at((int) (round % size)));
  }

  @Override
  public long count() {
    return Long.MAX_VALUE;
  }

  @Override
  public Seed seed(long number) {
    return origin.derive("batch", number);
  }
}
