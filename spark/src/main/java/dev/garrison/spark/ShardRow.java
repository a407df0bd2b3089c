package dev.garrison.spark;

import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Comparator;
import org.apache.spark.Partitioner;

/**
 * A row as bytes: a hash, and then its cells in a {@link RowFormat}. The hash depends only on the
 * cells and on which copy of them this is. It gives the row's worker and its place, so a shard has
 * the same bytes however Spark splits, orders or recomputes the table.
 */
final class ShardRow {
  static final Comparator<byte[]> ORDER =
      (Comparator<byte[]> & Serializable) Arrays::compareUnsigned;

  private ShardRow() {}

  /** Equal rows get different hashes, or all of them would go to one worker. */
  static byte[] of(ByteBuffer cells, long copy) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update((copy + "\0").getBytes(StandardCharsets.UTF_8));
      digest.update(cells.duplicate());
      return withHash(hash(digest.digest()), cells);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static byte[] withHash(long hash, ByteBuffer cells) {
    return ByteBuffer.allocate(Long.BYTES + cells.remaining()).putLong(hash).put(cells).array();
  }

  static ByteBuffer cells(byte[] row) {
    return ByteBuffer.wrap(row).position(Long.BYTES);
  }

  static long hash(byte[] row) {
    return ByteBuffer.wrap(row).getLong();
  }

  static int worker(byte[] row, int workers) {
    return Integer.remainderUnsigned((int) hash(row), workers);
  }

  /** Returns its place in the order of all rows, which is uniform from 0 to 1. */
  static double position(byte[] row) {
    return (double) (hash(row) >>> Integer.SIZE) / 0x1p32;
  }

  /** Makes a partition for each worker. */
  static final class ByWorker extends Partitioner {
    private static final long serialVersionUID = 1L;
    private final int workers;

    ByWorker(int workers) {
      this.workers = workers;
    }

    @Override
    public int numPartitions() {
      return workers;
    }

    @Override
    public int getPartition(Object row) {
      return worker((byte[]) row, workers);
    }
  }
}
