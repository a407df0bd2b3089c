package dev.garrison.aggregators.redundancy;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.Sets;
import com.google.common.math.IntMath;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Indices;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Every r workers share one batch: batch v is that of the v-th set of r workers in lexicographic
 * order. No placement of colluders is worse than another. A worker computes many batches, 91 of 455
 * with 15 workers and r = 3. Immutable, any thread.
 */
@Plugin(
    name = "subset",
    summary = "every few workers share a batch: no placement of colluders is worse (Aspis)",
    paper = "Konstantinidis, Ramamoorthy 2022, Aspis, ISIT")
public final class Subset implements BatchAssignment {
  private static final int MOST = 10_000;

  private final int replication;

  /**
   * @param replication r, odd
   */
  public Subset(
      @Arg(name = "replication", value = "3", min = 3, help = "copies of a batch, an odd number")
          int replication) {
    Copies.checkOdd("replication", replication);
    this.replication = replication;
  }

  @Override
  public Copies copies(int workers) {
    if (workers < replication || IntMath.binomial(workers, replication) > MOST) {
      throw new IllegalArgumentException(
          "subset: with replication:%d it takes %d to %d workers, got %d"
              .formatted(replication, replication, mostWorkers(), workers));
    }
    List<IntStream.Builder> batches =
        IntStream.range(0, workers).mapToObj(worker -> IntStream.builder()).toList();
    List<int[]> sets =
        Sets.combinations(ContiguousSet.closedOpen(0, workers), replication).stream()
            .map(Ints::toArray)
            .sorted(Arrays::compare)
            .toList();
    for (int batch = 0; batch < sets.size(); batch++) {
      for (int worker : sets.get(batch)) {
        batches.get(worker).add(batch);
      }
    }
    List<Indices> all = batches.stream().map(own -> Indices.copyOf(own.build())).toList();
    return new Copies(all, new AnyPlacement(workers, replication));
  }

  /** With more workers there would be too many batches. */
  private int mostWorkers() {
    int workers = replication;
    while (IntMath.binomial(workers + 1, replication) <= MOST) {
      workers++;
    }
    return workers;
  }

  /**
   * The worst case where every r of K workers share a batch: all placements of colluders are equal.
   * Immutable.
   */
  private record AnyPlacement(int workers, int replication) implements WorstCase {
    @Override
    public int owned(int colluding) {
      int owned = 0;
      for (int bad = replication / 2 + 1; bad <= Math.min(replication, colluding); bad++) {
        if (replication - bad <= workers - colluding) {
          owned +=
              IntMath.binomial(colluding, bad)
                  * IntMath.binomial(workers - colluding, replication - bad);
        }
      }
      return owned;
    }

    @Override
    public Indices placement(int colluding) {
      return Indices.copyOf(IntStream.range(0, colluding));
    }
  }
}
