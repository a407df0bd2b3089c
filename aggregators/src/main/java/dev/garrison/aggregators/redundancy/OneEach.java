package dev.garrison.aggregators.redundancy;

import dev.garrison.aggregators.Indices;
import java.util.stream.IntStream;

/**
 * The worst case where every worker computes one batch and neighbours the same: colluders own as
 * many groups as they have majorities for. Immutable.
 *
 * @param workers number of workers
 * @param size workers of a group
 */
record OneEach(int workers, int size) implements WorstCase {
  @Override
  public int owned(int colluding) {
    return Math.min(workers / size, colluding / majority());
  }

  private int majority() {
    return size / 2 + 1;
  }

  /** The first members of the first groups; whoever is left over goes where there is room. */
  @Override
  public Indices placement(int colluding) {
    int groups = owned(colluding);
    int inMajorities = groups * majority();
    IntStream majorities =
        IntStream.range(0, inMajorities).map(i -> i / majority() * size + i % majority());
    IntStream others =
        IntStream.range(0, workers).filter(id -> id / size >= groups || id % size >= majority());
    return Indices.copyOf(
        IntStream.concat(majorities, others.limit(colluding - inMajorities)).sorted());
  }
}
