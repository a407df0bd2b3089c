package dev.garrison.experiments.shards;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.SeededPlan;
import dev.garrison.experiments.SoftBalance;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Takes one row of each of a worker's classes in every round, or as {@link SoftBalance} says. Each
 * class goes through its own rows in shuffled epochs. Stored runs depend on this order. One thread.
 */
record BalancedRows(ClassIndex index, Optional<SoftBalance> soft, Seed origin)
    implements SeededPlan.Selection {
  static BatchStream batches(
      ShardFormat format, WorkerRows rows, Seed seed, BatchOrder order, int classes) {
    ClassIndex index = new ClassIndex(rows);
    try {
      int[] sizes = IntStream.range(0, index.classes()).map(index::size).toArray();
      Optional<SoftBalance> soft =
          order == BatchOrder.SOFTLY_BALANCED
              ? Optional.of(new SoftBalance(sizes, classes, seed))
              : Optional.empty();
      BatchStream stream =
          format.batches(rows, SeededPlan.endless(seed, new BalancedRows(index, soft, seed)));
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
    if (soft.isPresent()) {
      return rowOf(soft.get().classAt(position), soft.get().drawsBefore(position));
    }
    long round = position / index.classes();
    int k =
        new Permutation(index.classes(), origin.derive("round", round))
            .at((int) (position % index.classes()));
    return rowOf(k, round);
  }

  private int rowOf(int k, long draw) {
    int size = index.size(k);
    return index.row(
        k, new Permutation(size, origin.derive("class", k, draw / size)).at((int) (draw % size)));
  }
}
