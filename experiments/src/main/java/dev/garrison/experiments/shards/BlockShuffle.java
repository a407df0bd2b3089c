package dev.garrison.experiments.shards;

import com.google.common.math.IntMath;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/**
 * Shuffles rows that stay on disk. Each epoch puts small blocks of neighbouring rows into a new
 * order. A window of many blocks is read at a time, and its rows are shuffled in memory. So even a
 * sorted table gives mixed batches, and any position costs at most one window. Stored runs depend
 * on this order. One thread at a time.
 */
final class BlockShuffle {
  private static final int BLOCK_BYTES = 4 << 10;
  private static final int WINDOW_BYTES = 4 << 20;

  private final WorkerRows rows;
  private final Seed seed;
  private final int rowBytes;
  private final int blockRows;
  private final int blocks;
  private final int windows;
  private final ByteBuffer window;
  private int[] order = new int[0];

  /** The first row of each block in the window. */
  private int[] firsts = new int[0];

  /** The position of the window's first row. */
  private long start;

  BlockShuffle(WorkerRows rows, Seed seed) {
    this.rows = rows;
    this.seed = seed;
    rowBytes = RowFile.rowBytes(rows.width());
    blockRows = Math.max(1, BLOCK_BYTES / rowBytes);
    blocks = IntMath.divide(rows.size(), blockRows, RoundingMode.UP);
    windows =
        IntMath.divide(blocks, Math.max(1, WINDOW_BYTES / (blockRows * rowBytes)), RoundingMode.UP);
    window =
        RowFile.buffer(IntMath.divide(blocks, windows, RoundingMode.UP) * blockRows, rows.width());
  }

  /** Copies the row at a position, which counts on through all epochs, and returns its index. */
  int read(long position, double[] row) {
    if (position < start || position >= start + order.length) {
      load(position / rows.size(), (int) (position % rows.size()) / blockRows);
    }
    int inWindow = order[(int) (position - start)];
    int offset = inWindow * rowBytes;
    for (int k = 0; k < row.length; k++) {
      row[k] = window.getDouble(offset + k * Double.BYTES);
    }
    return firsts[inWindow / blockRows] + inWindow % blockRows;
  }

  private void load(long epoch, int block) {
    // After a failure, the window holds nothing
    order = new int[0];
    long number = ((block + 1L) * windows - 1) / blocks;
    int from = (int) (number * blocks / windows);
    int to = (int) ((number + 1) * blocks / windows);
    // A last block that is short stays last, so that all others begin at known positions
    Permutation whole = new Permutation(rows.size() / blockRows, seed.derive("epoch", epoch));
    firsts =
        IntStream.range(from, to)
            .map(k -> (k < whole.size() ? whole.at(k) : k) * blockRows)
            .sorted()
            .toArray();
    rows.read(firsts, blockRows, window.clear());
    start = epoch * rows.size() + (long) from * blockRows;
    order = IntStream.range(0, window.position() / rowBytes).toArray();
    Draws.shuffle(order, seed.derive("window", epoch, number).random());
  }
}
