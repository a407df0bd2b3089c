package dev.garrison.aggregators.kernels;

import java.util.Arrays;

/**
 * Batcher's odd-even merge sort as a list of comparators on n wires, for any n. Comparators that no
 * wanted output depends on are left out. Immutable.
 *
 * <p>Paper: Batcher, Sorting Networks and Their Applications, AFIPS 1968; in the form of Knuth, The
 * Art of Computer Programming 3, algorithm 5.2.2M.
 */
public final class SortingNetwork {
  /** Wires that are sorted in registers. */
  private static final int RUN = 4;

  /** Pairs of wires, the lesser value goes to the first, in the order they are applied. */
  private final int[] comparators;

  /**
   * @param n number of wires
   * @param margin how many outputs at either end are not wanted
   */
  SortingNetwork(int n, int margin) {
    this.comparators = prune(mergeSort(n), n, margin);
  }

  /** Number of comparators. */
  int size() {
    return comparators.length / 2;
  }

  /** A network for {@link #sortRuns} of n values, without {@code margin} outputs at either end. */
  static SortingNetwork ofRuns(int n, int margin) {
    return new SortingNetwork(padded(n) / RUN, margin / RUN);
  }

  /** Wires that {@link #sortRuns} needs for n values. */
  static int padded(int n) {
    return ColumnBlocks.count(n, RUN) * RUN;
  }

  /**
   * Sorts the first {@code length} columns of wires 0 … n − 1. Each comparator merges two sorted
   * runs of wires in registers, which halves the stores (Knuth, exercise 5.3.4-38).
   *
   * @param wires {@link #padded} many, of whole {@link Kernels#LANES}; what lies beyond n or the
   *     length is overwritten
   */
  void sortRuns(int[][] wires, int n, int length) {
    TileKernels kernels = Vectors.kernelsForColumns(length).tiles();
    int whole = ColumnBlocks.count(length, Kernels.LANES) * Kernels.LANES;
    for (int i = n; i < padded(n); i++) {
      Arrays.fill(wires[i], 0, whole, Integer.MAX_VALUE);
    }
    for (int i = 0; i < n; i += RUN) {
      kernels.sortFour(wires, i, whole);
    }
    for (int c = 0; c < comparators.length; c += 2) {
      kernels.mergeFours(wires, RUN * comparators[c], RUN * comparators[c + 1], whole);
    }
  }

  /**
   * Sorts the first {@code length} columns, wire by wire; what {@code tags} hold of each value goes
   * where it goes.
   */
  void sort(int[][] wires, int[][] tags, int length) {
    Kernels kernels = Vectors.kernels();
    for (int c = 0; c < comparators.length; c += 2) {
      int low = comparators[c];
      int high = comparators[c + 1];
      kernels.compareExchange(wires[low], wires[high], tags[low], tags[high], length);
    }
  }

  /** Returns the pairs of wires that sort n values, one after the other, the lower wire first. */
  public static int[] mergeSort(int n) {
    int[] pairs = new int[16];
    int count = 0;
    int top = Integer.highestOneBit(Math.max(n - 1, 0));
    for (int p = top; p > 0; p /= 2) {
      int r = 0;
      int d = p;
      for (int q = top; ; q /= 2) {
        for (int i = 0; i < n - d; i++) {
          if ((i & p) == r) {
            if (count + 2 > pairs.length) {
              pairs = Arrays.copyOf(pairs, 2 * pairs.length);
            }
            pairs[count++] = i;
            pairs[count++] = i + d;
          }
        }
        if (q == p) {
          break;
        }
        d = q - p;
        r = p;
      }
    }
    return Arrays.copyOf(pairs, count);
  }

  /** From the last comparator back: one that touches a wanted wire makes both its wires wanted. */
  private static int[] prune(int[] pairs, int n, int margin) {
    boolean[] wanted = new boolean[n];
    Arrays.fill(wanted, margin, n - margin, true);
    int kept = pairs.length;
    for (int c = pairs.length - 2; c >= 0; c -= 2) {
      if (wanted[pairs[c]] || wanted[pairs[c + 1]]) {
        wanted[pairs[c]] = true;
        wanted[pairs[c + 1]] = true;
        kept -= 2;
        pairs[kept] = pairs[c];
        pairs[kept + 1] = pairs[c + 1];
      }
    }
    return Arrays.copyOfRange(pairs, kept, pairs.length);
  }
}
