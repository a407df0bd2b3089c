package dev.garrison.data.tables.reading;

import dev.garrison.core.UserException;

/** Refuses a table that has no rows, or too many for the heap. */
public final class RowCount {
  /** An array's header, and the row's share of lists and indices. */
  private static final int BYTES_PER_ROW = 40;

  private static final double HEAP_SHARE = 0.8;

  private static final long HEAP = Runtime.getRuntime().maxMemory();

  private RowCount() {}

  /** Refuses a table before it fills the heap. */
  public static void checkRoom(long rows, int columns, Notes notes) {
    checkRoom(rows, columns, 0, notes);
  }

  public static void checkRoom(long rows, int columns, long sparseBytes, Notes notes) {
    if (sparseBytes + rows * (BYTES_PER_ROW + (double) Double.BYTES * columns)
        > HEAP_SHARE * HEAP) {
      throw notes.refusal(
          "more than %d rows of %d columns do not fit in %d MB of memory; raise -Xmx in GARRISON_JAVA_OPTS, or drop columns, or stream it as shards (garrison data --write-manifest)",
          rows - 1, columns, HEAP >> 20);
    }
  }

  public static UserException none(Notes notes) {
    return notes.refusal("has no row that can be used; add some");
  }
}
