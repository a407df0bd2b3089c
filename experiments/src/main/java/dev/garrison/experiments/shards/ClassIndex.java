package dev.garrison.experiments.shards;

import com.google.common.primitives.Ints;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The positions of a worker's rows by class. Full pages of positions go to a nameless file in the
 * cache, so that memory holds only each class's last page and its pages' numbers. One thread.
 */
final class ClassIndex implements AutoCloseable {
  private static final int PAGE_ROWS = 256;
  private static final int PAGE_BYTES = PAGE_ROWS * Integer.BYTES;
  private static final int READ_BYTES = 1 << 20;

  private final Path cache;
  private final RandomAccessFile file;
  private final List<Members> classes;

  private static final class Members {
    final List<Integer> pages = new ArrayList<>();
    final ByteBuffer last = ByteBuffer.allocate(PAGE_BYTES);
  }

  /** Reads all rows once, so it relies on no class count in the manifest. */
  ClassIndex(WorkerRows rows) {
    cache = rows.shards().get(0).rows().path().getParent();
    try {
      Path path = Files.createTempFile(cache, "classes", ".part");
      file = new RandomAccessFile(path.toFile(), "rw");
      try {
        Files.delete(path);
        classes = scan(rows);
      } catch (IOException | RuntimeException e) {
        file.close();
        throw e;
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private List<Members> scan(WorkerRows rows) throws IOException {
    Map<Double, Members> found = new TreeMap<>();
    int rowBytes = RowFile.rowBytes(rows.width());
    int length = Math.max(1, READ_BYTES / rowBytes);
    ByteBuffer block = RowFile.buffer(length, rows.width());
    int pages = 0;
    int row = 0;
    while (row < rows.size()) {
      rows.read(new int[] {row}, length, block.clear());
      for (int at = (rows.width() - 1) * Double.BYTES; at < block.position(); at += rowBytes) {
        Members members = found.computeIfAbsent(block.getDouble(at), label -> new Members());
        if (!members.last.putInt(row++).hasRemaining()) {
          file.write(members.last.array(), members.last.arrayOffset(), PAGE_BYTES);
          members.pages.add(pages++);
          members.last.clear();
        }
      }
    }
    return List.copyOf(found.values());
  }

  /** The number of classes that occur. The other methods number only those, in ascending order. */
  int classes() {
    return classes.size();
  }

  int size(int k) {
    return classes.get(k).pages.size() * PAGE_ROWS + classes.get(k).last.position() / Integer.BYTES;
  }

  /** The position of a class's member among all rows. */
  int row(int k, int member) {
    Members members = classes.get(k);
    int page = member / PAGE_ROWS;
    int offset = member % PAGE_ROWS * Integer.BYTES;
    if (page == members.pages.size()) {
      return members.last.getInt(offset);
    }
    try {
      byte[] bytes = new byte[Integer.BYTES];
      file.seek((long) members.pages.get(page) * PAGE_BYTES + offset);
      file.readFully(bytes);
      return Ints.fromByteArray(bytes);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private UserException failure(IOException e) {
    return new UserException(
        "shards: the index of classes cannot be kept in %s: %s; free some space, or set GARRISON_SHARD_CACHE to another folder"
            .formatted(cache, Reason.of(e)),
        e);
  }
}
