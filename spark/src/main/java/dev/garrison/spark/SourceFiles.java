package dev.garrison.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.spark.SparkThrowable;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.functions;
import scala.Tuple2;

/**
 * Compares the files behind Spark's table, before their rows are dealt to all workers, where no
 * rule can discard them. An executor lets a sample of each file vote, as a folder's shards do.
 *
 * @param table without the files that are dropped
 * @param warnings one for each file that disagrees, and what became of them
 */
record SourceFiles(Dataset<Row> table, List<String> warnings) {
  private static final int FEWEST_FILES = 3;
  private static final int MOST_FILES = 10_000;
  private static final int FEWEST_ROWS = 200;
  private static final int MOST_ROWS = 5000;
  private static final int CELLS = 5_000_000;
  private static final int MAX_NAMED = 3;

  static SourceFiles check(
      Dataset<Row> table, Columns columns, TableSettings settings, Installation programs) {
    int count = table.inputFiles().length;
    String setting = programs.embedded() ? "badFiles" : "spark.garrison.badFiles";
    if (settings.badFiles().equals("ignore")
        // An estimator's table often has no files, or one
        || (programs.embedded() && count < FEWEST_FILES && settings.badFiles().equals("refuse"))) {
      return new SourceFiles(table, List.of());
    } else if (count < FEWEST_FILES || count > MOST_FILES) {
      return unchecked(
          table,
          settings,
          setting,
          "that takes from %d to %d files, and it has %d"
              .formatted(FEWEST_FILES, MOST_FILES, count));
    }
    JavaRDD<Row> traced;
    try {
      traced =
          table.select(functions.input_file_name(), functions.struct(functions.col("*"))).javaRDD();
    } catch (Exception e) {
      // Scala throws this without declaring it
      if (e instanceof SparkThrowable) {
        return unchecked(table, settings, setting, "its rows come from several sources");
      }
      throw e;
    }
    int size = Math.max(FEWEST_ROWS, Math.min(MOST_ROWS, CELLS / count / columns.names().size()));
    String task = settings.task();
    ShardFolder.Made<String> found =
        traced
            .mapToPair(row -> new Tuple2<>(row.getString(0), row.getStruct(1)))
            .aggregateByKey(
                new Sample(size), 1, (sample, row) -> sample.add(row, columns), Sample::merge)
            .mapPartitions(samples -> List.of(compare(samples, columns, task, programs)).iterator())
            .collect()
            .get(0);
    if (!found.error().isEmpty()) {
      return unchecked(table, settings, setting, found.error());
    } else if (found.value().isEmpty()) {
      return new SourceFiles(table, List.of());
    }
    Object[] bad = found.value().lines().toArray();
    if (settings.badFiles().equals("refuse")) {
      throw new Refusal(
          "%d of the table's %d files %s with the others, and f does not protect against rows that reach every worker (%s); correct the table, or set %s to drop, or to ignore if the files are right"
              .formatted(
                  bad.length,
                  count,
                  bad.length == 1 ? "disagrees" : "disagree",
                  String.join("; ", found.notes().subList(0, Math.min(bad.length, MAX_NAMED))),
                  setting));
    }
    List<String> warnings = new ArrayList<>();
    found.notes().forEach(note -> warnings.add("warn: " + note));
    warnings.add("warn: %d of the table's %d files are dropped".formatted(bad.length, count));
    return new SourceFiles(
        table.filter(functions.not(functions.input_file_name().isin(bad))), warnings);
  }

  private static SourceFiles unchecked(
      Dataset<Row> table, TableSettings settings, String setting, String why) {
    String problem = "the table's files cannot be compared (" + why + ")";
    if (settings.badFiles().equals("drop")) {
      throw new Refusal(setting + ": " + problem + "; leave the setting out");
    }
    return new SourceFiles(
        table, List.of("warn: " + problem + ", and any bad rows reach every worker"));
  }

  /** Returns the files that disagree as its text, and a note on each. */
  private static ShardFolder.Made<String> compare(
      Iterator<Tuple2<String, Sample>> samples, Columns columns, String task, Installation programs)
      throws IOException {
    try (ShardFolder folder = ShardFolder.create(programs)) {
      Map<String, String> sources = new HashMap<>();
      Columns.Seen seen = columns.new Seen();
      while (samples.hasNext()) {
        Tuple2<String, Sample> sample = samples.next();
        if (sample._1().isEmpty()) {
          return new ShardFolder.Made<>("", List.of(), "the query hides which file a row is from");
        }
        String name = UUID.nameUUIDFromBytes(sample._1().getBytes(UTF_8)).toString();
        sources.put(name + columns.format().extension(), sample._1());
        sample._2().rows.forEach(row -> seen.add(columns.cells(row)));
        folder.write(columns, sample._2().rows.iterator(), row -> name);
      }
      ShardFolder.Made<String> vote = folder.dissent(columns, seen, task);
      Map<String, String> bad = new TreeMap<>();
      Objects.requireNonNullElse(vote.value(), "")
          .lines()
          .map(line -> line.split(" ", 2))
          .forEach(line -> bad.put(sources.get(line[0]), line[1]));
      String error = vote.error();
      for (Map.Entry<String, String> source : sources.entrySet()) {
        error = error.replace(source.getKey(), "a sample of " + source.getValue());
      }
      return new ShardFolder.Made<>(
          String.join("\n", bad.keySet()),
          bad.entrySet().stream().map(file -> file.getKey() + ": " + file.getValue()).toList(),
          error);
    }
  }

  /** A file's rows with the lowest hashes. Equal rows get different ones, so that each counts. */
  private static final class Sample implements Serializable {
    private static final long serialVersionUID = 1L;

    private final TreeSet<byte[]> rows = new TreeSet<>(ShardRow.ORDER);
    private final int size;
    private long seen;

    Sample(int size) {
      this.size = size;
    }

    Sample add(Row row, Columns columns) {
      // Most rows are not kept, and encoding them would take longer than reading them
      long hash = new SplittableRandom(((long) row.hashCode() << 32) + seen++).nextLong();
      if (rows.size() < size || Long.compareUnsigned(hash, ShardRow.hash(rows.last())) < 0) {
        keep(ShardRow.withHash(hash, ByteBuffer.wrap(columns.format().encode(row))));
      }
      return this;
    }

    Sample merge(Sample other) {
      other.rows.forEach(this::keep);
      return this;
    }

    private void keep(byte[] row) {
      if (rows.add(row) && rows.size() > size) {
        rows.pollLast();
      }
    }
  }
}
