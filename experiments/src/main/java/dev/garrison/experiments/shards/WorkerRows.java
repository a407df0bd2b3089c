package dev.garrison.experiments.shards;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.data.sparse.SparseCell;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The decoded rows of one worker's shards, one shard after the other. Immutable. */
final class WorkerRows {
  private final List<LocalShard> shards;

  /** Each shard's first row, and then the number of all rows. */
  private final int[] starts;

  WorkerRows(List<LocalShard> shards) {
    this.shards = shards;
    starts = new int[shards.size() + 1];
    for (int k = 0; k < shards.size(); k++) {
      starts[k + 1] = starts[k] + shards.get(k).rows().size();
    }
  }

  List<LocalShard> shards() {
    return shards;
  }

  int size() {
    return starts[shards.size()];
  }

  int width() {
    return shards.get(0).rows().width();
  }

  int shardOf(int row) {
    int found = Arrays.binarySearch(starts, row);
    return found >= 0 ? found : -found - 2;
  }

  /**
   * Appends blocks of rows to a buffer, with one file open at a time. A damaged copy is decoded
   * again.
   *
   * @param firsts each block's first row, ascending
   * @param length of a block, unless the rows end before
   */
  void read(int[] firsts, int length, ByteBuffer target) {
    int block = 0;
    int repaired = -1;
    int row = firsts[0];
    while (row < size()) {
      int shard = shardOf(row);
      RowFile file = shards.get(shard).rows();
      int filled = target.position();
      try (FileChannel channel = FileChannel.open(file.path())) {
        while (row < starts[shard + 1]) {
          int count = Math.min(length - (row - firsts[block]), starts[shard + 1] - row);
          file.read(channel, row - starts[shard], count, target);
          filled = target.position();
          row += count;
          if (row - firsts[block] == length) {
            row = ++block < firsts.length ? firsts[block] : size();
          }
        }
      } catch (IOException e) {
        if (repaired != shard && !Thread.currentThread().isInterrupted()) {
          repaired = shard;
          shards.get(shard).repair().run();
          target.position(filled);
          continue;
        }
        throw unreadable(shard, file.path(), e);
      }
    }
  }

  /** Returns the sparse cells of some rows, by row. A damaged copy is decoded again. */
  Map<Integer, List<SparseCell>> readSparse(int[] rows) {
    Map<Integer, List<SparseCell>> cells = new HashMap<>();
    IntStream.of(rows)
        .boxed()
        .collect(Collectors.groupingBy(this::shardOf))
        .forEach((shard, own) -> readSparse(shard, own, cells, true));
    return cells;
  }

  private void readSparse(
      int shard, List<Integer> rows, Map<Integer, List<SparseCell>> target, boolean mayRepair) {
    SparseFile file = SparseFile.beside(shards.get(shard).rows());
    try {
      file.read(
          rows.stream().mapToInt(row -> row - starts[shard]),
          (cells, row) -> target.put(row + starts[shard], cells));
    } catch (IOException e) {
      if (!mayRepair || Thread.currentThread().isInterrupted()) {
        throw unreadable(shard, file.path(), e);
      }
      shards.get(shard).repair().run();
      readSparse(shard, rows, target, false);
    }
  }

  private UserException unreadable(int shard, Path copy, IOException e) {
    return LocalShard.refusal(
            shards.get(shard).source(),
            "its decoded copy %s cannot be read: %s; check the disk, or set GARRISON_SHARD_CACHE to another folder"
                .formatted(copy, Reason.of(e)))
        .because(e);
  }
}
