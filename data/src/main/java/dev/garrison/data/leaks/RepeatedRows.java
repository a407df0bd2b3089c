package dev.garrison.data.leaks;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The rows whose inputs and label repeat another row's, if chance does not explain them.
 *
 * <p>Rows of a few categories repeat by chance, and so will new ones. Such rows have common values,
 * or many neighbours that differ from them in one column, and a copied row has neither. Immutable.
 *
 * @param count the rows that repeat an earlier one
 */
@SuppressWarnings("ArrayRecordComponent")
record RepeatedRows(long[] hashes, int count) {
  private static final int LEAST_REPEATS = 5;
  private static final double LEAST_SHARE = 0.02;

  /** Fewer different rows are a list of all cases rather than a sample. */
  private static final int LEAST_DIFFERENT = 30;

  private static final int PROBES = 1000;

  /** The estimate of chance is rough, since columns depend on each other. */
  private static final double MARGIN = 2;

  static Optional<RepeatedRows> in(RawTable table) {
    return in(table, table.columns());
  }

  /** Compares only some columns, such as the inputs. */
  static Optional<RepeatedRows> in(RawTable table, List<RawColumn> columns) {
    long[] hashes = hashes(table, columns);
    long[] sorted = hashes.clone();
    Arrays.sort(sorted);
    int count =
        (int) IntStream.range(1, sorted.length).filter(k -> sorted[k] == sorted[k - 1]).count();
    return count >= Math.max(LEAST_REPEATS, LEAST_SHARE * table.size())
            && table.size() - count >= LEAST_DIFFERENT
            && exceedChance(table, columns, hashes)
        ? Optional.of(new RepeatedRows(hashes, count))
        : Optional.empty();
  }

  /** A sum over the columns, so that one column can be taken out of it. */
  static long[] hashes(RawTable table, List<RawColumn> columns) {
    long[] hashes = new long[table.size()];
    for (int row = 0; row < hashes.length; row++) {
      for (RawColumn column : columns) {
        hashes[row] += hash(table, row, column);
      }
    }
    return hashes;
  }

  /** SplitMix64's finalizer. */
  private static long hash(RawTable table, int row, RawColumn column) {
    long bits = RepeatedItems.bits(table, row, column);
    bits += 0x9e3779b97f4a7c15L * (column.index() + 1);
    bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }

  /**
   * Compares how many of some rows have a copy with how many should. A row's expected number of
   * copies is the largest of these estimates: that all columns are independent, or that one is
   * independent of the rest.
   */
  private static boolean exceedChance(RawTable table, List<RawColumn> columns, long[] hashes) {
    int size = table.size();
    int[] probes = table.spread(PROBES);
    int[] copies = others(size, probes, row -> hashes[row]);
    double explainable =
        (IntStream.of(copies).filter(found -> found > 0).count() - LEAST_SHARE * probes.length)
            / MARGIN;
    double[] independent = new double[probes.length];
    Arrays.fill(independent, size - 1);
    double[] expected = new double[probes.length];
    for (RawColumn column : columns) {
      int[] sameCell = others(size, probes, row -> hash(table, row, column));
      int[] sameRest = others(size, probes, row -> hashes[row] - hash(table, row, column));
      for (int k = 0; k < probes.length; k++) {
        independent[k] *= sameCell[k] / (size - 1.0);
        double odds = (sameCell[k] - copies[k]) / Math.max(1.0, size - 1 - sameCell[k]);
        expected[k] = Math.max(expected[k], (sameRest[k] - copies[k]) * odds);
      }
      if (withCopy(expected) > explainable) {
        return false;
      }
    }
    Arrays.setAll(expected, k -> Math.max(expected[k], independent[k]));
    return withCopy(expected) <= explainable;
  }

  /** How many rows have a copy, if their numbers of copies are Poisson with these means. */
  private static double withCopy(double[] means) {
    return DoubleStream.of(means).map(mean -> -StrictMath.expm1(-mean)).sum();
  }

  /** For each probe, the number of other rows with its key. */
  private static int[] others(int size, int[] probes, IntToLongFunction key) {
    long[] wanted = IntStream.of(probes).mapToLong(key).sorted().distinct().toArray();
    int[] counts = new int[wanted.length];
    for (int row = 0; row < size; row++) {
      int at = Arrays.binarySearch(wanted, key.applyAsLong(row));
      if (at >= 0) {
        counts[at]++;
      }
    }
    return IntStream.of(probes)
        .map(row -> counts[Arrays.binarySearch(wanted, key.applyAsLong(row))] - 1)
        .toArray();
  }

  /** How many of the test rows have a copy among the training rows; 0 if too few to matter. */
  int leaked(int[] train, int[] test) {
    long[] trained = IntStream.of(train).mapToLong(row -> hashes[row]).sorted().toArray();
    LongStream tested = IntStream.of(test).mapToLong(row -> hashes[row]);
    int leaked = (int) tested.filter(hash -> Arrays.binarySearch(trained, hash) >= 0).count();
    return leaked >= LEAST_SHARE * test.length ? leaked : 0;
  }
}
