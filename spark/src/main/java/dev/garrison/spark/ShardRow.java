package dev.garrison.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.spark.Partitioner;
import org.apache.spark.sql.Row;

/**
 * A row as one string: a hash in hexadecimal, and then its cells. The hash depends only on the
 * cells and on which copy of them this is. It gives the row's worker and its place, so a shard has
 * the same bytes however Spark splits, orders or recomputes the table.
 */
final class ShardRow {
  private static final int DIGITS = 16;
  static final String BETWEEN = "\0";

  private ShardRow() {}

  /** The cells of one of Spark's rows, without a hash. */
  static String text(Row row) {
    return IntStream.range(0, row.size())
        .mapToObj(k -> Objects.toString(row.get(k), "").replace(BETWEEN, " "))
        .collect(Collectors.joining(BETWEEN));
  }

  /** Equal rows get different hashes, or all of them would go to one worker. */
  static String of(String text, long copy) {
    try {
      return HexFormat.of()
              .formatHex(
                  MessageDigest.getInstance("SHA-256")
                      .digest((copy + BETWEEN + text).getBytes(UTF_8)),
                  0,
                  DIGITS / 2)
          + text;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static String withoutHash(String row) {
    return row.substring(DIGITS);
  }

  static List<String> cells(String row) {
    return List.of(withoutHash(row).split(BETWEEN, -1));
  }

  static long hash(String row) {
    return HexFormat.fromHexDigitsToLong(row, 0, DIGITS);
  }

  static int worker(String row, int workers) {
    return (int) (Long.parseLong(row, DIGITS / 2, DIGITS, 16) % workers);
  }

  /** Whether it is in the share of rows that come last. */
  static boolean isHeldOut(String row, double share) {
    return (double) Long.parseLong(row, 0, DIGITS / 2, 16) >= (1 - share) * 0x1p32;
  }

  /** A row's cells as a line of CSV. */
  static String line(String row) {
    return '"' + withoutHash(row).replace("\"", "\"\"").replace(BETWEEN, "\",\"") + "\"\n";
  }

  /** A line of CSV. */
  static String line(List<String> cells) {
    return cells.stream()
        .map(cell -> cell.replace("\"", "\"\""))
        .collect(Collectors.joining("\",\"", "\"", "\"\n"));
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
      return worker((String) row, workers);
    }
  }
}
