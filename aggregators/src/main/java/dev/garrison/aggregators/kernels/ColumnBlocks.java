package dev.garrison.aggregators.kernels;

import dev.garrison.core.Timeline;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Cuts d columns into blocks and works on them in parallel, in the caller's fork-join pool if it is
 * in one, else in the common pool and the calling thread.
 *
 * <p>Where blocks begin depends on d and the block size alone, so whatever is computed per block is
 * the same for every number of threads.
 */
public final class ColumnBlocks {
  /**
   * Columns of a block unless a caller knows better: long enough to hide the cost of handing it
   * out, short enough that the rows of a block stay in a core's second-level cache.
   */
  public static final int COLUMNS = 4096;

  /** Doubles of scratch that sums of blocks may take before the blocks get longer. */
  private static final int MOST_PARTIAL_SUMS = 1 << 22;

  private ColumnBlocks() {}

  /**
   * Columns of a block when each block keeps this many sums of its own: {@link #COLUMNS}, or more
   * where all blocks' sums would take too much memory.
   */
  static int columnsFor(int d, int sums) {
    long usual = (long) count(d, COLUMNS) * sums;
    long times = Math.max(1, (usual + MOST_PARTIAL_SUMS - 1) / MOST_PARTIAL_SUMS);
    return (int) Math.min(Math.max(d, 1), times * COLUMNS);
  }

  /** Work on the columns of one block. Called by several threads at a time. */
  @FunctionalInterface
  public interface Body {
    /**
     * Works on one block.
     *
     * @param from first column
     * @param to after the last column
     * @param block number of the block, from 0
     */
    void accept(int from, int to, int block);
  }

  /** Number of blocks for d columns. */
  public static int count(int d, int columns) {
    return (int) (((long) d + columns - 1) / columns);
  }

  /** Blocks of {@link #COLUMNS}; returns when all are done. */
  public static void forEach(int d, Body body) {
    forEach(d, COLUMNS, body);
  }

  /** Returns when all blocks are done; what a body throws is thrown here. */
  public static void forEach(int d, int columns, Body body) {
    Work work = new Work(d, columns, body);
    Helpers.share(work.blocks, work::run);
  }

  /** The blocks of {@link #COLUMNS} in a longer one of {@link #columnsFor}, in this thread. */
  static void within(int from, int to, Body body) {
    for (int block = from / COLUMNS; block < count(to, COLUMNS); block++) {
      int start = block * COLUMNS;
      body.accept(start, start + Math.min(COLUMNS, to - start), block);
    }
  }

  /** Work of one item, such as a node or a pair of rows, on the columns [from, to). */
  @FunctionalInterface
  public interface ItemBody {
    /** Called by several threads at a time. */
    void accept(int from, int to, int item);
  }

  /**
   * Has every item work on every block. A thread takes one block and a group of items, so that
   * there is work for all threads also where the blocks are few.
   *
   * @param items their number
   * @param group so many of them follow each other on a block
   */
  public static void forEachTile(int d, int columns, int items, int group, ItemBody body) {
    int groups = count(items, group);
    forEach(
        Math.multiplyExact(count(d, columns), groups),
        1,
        (tile, next, block) -> {
          int from = tile / groups * columns;
          int to = from + Math.min(columns, d - from);
          int first = tile % groups * group;
          for (int k = 0; k < Math.min(group, items - first); k++) {
            body.accept(from, to, first + k);
          }
        });
  }

  /**
   * Blocks that threads take one by one: the caller from the first on, and helpers from the last
   * on. So a core meets the same columns in the next pass, and finds some in its own cache.
   */
  private static final class Work {
    private final int d;
    private final int columns;
    private final int blocks;
    private final Body body;
    private final Thread caller = Thread.currentThread();
    private final AtomicInteger left;
    private final AtomicInteger back;
    private int front;

    Work(int d, int columns, Body body) {
      this.d = d;
      this.columns = columns;
      this.blocks = count(d, columns);
      this.body = body;
      this.left = new AtomicInteger(blocks);
      this.back = new AtomicInteger(blocks);
    }

    void run() {
      long start = System.nanoTime();
      boolean first = Thread.currentThread().equals(caller);
      while (left.getAndDecrement() > 0) {
        int block = first ? front++ : back.decrementAndGet();
        int from = block * columns;
        body.accept(from, from + Math.min(columns, d - from), block);
      }
      if (blocks > 1) {
        Timeline.note("columns", start);
      }
    }
  }
}
