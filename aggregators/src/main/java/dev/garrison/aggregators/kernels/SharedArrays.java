package dev.garrison.aggregators.kernels;

/**
 * Finds rows that are the very same array, so that their work is done once. The copies of a
 * rehearsed attack are such rows, and so are the means of equal neighbours.
 */
public final class SharedArrays {
  private SharedArrays() {}

  /** For each row, the number of the first row that is the same array; its own if there is none. */
  public static int[] firstOfEach(float[][] rows) {
    // No map: comparing references costs nothing beside reading the rows
    int[] first = new int[rows.length];
    for (int i = 0; i < rows.length; i++) {
      while (rows[first[i]] != rows[i]) {
        first[i]++;
      }
    }
    return first;
  }
}
