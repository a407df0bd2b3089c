package dev.garrison.spark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.spark.api.java.JavaRDD;

/**
 * Lets Garrison's reader choose the split of a sample on an executor, as it does for a table in
 * memory: by a person's key, by equal inputs or by time.
 *
 * @param say gets lines that begin with {@code info:} or {@code warn:}
 */
record SplitSearch(
    Columns columns, String schema, Reading reading, Installation programs, Consumer<String> say) {
  /** The sample has about so many rows for each way of grouping them. */
  private static final double SAMPLE_ROWS = 5000;

  private static final int MAX_KEYS = 3;

  /** Returns the rank for a {@link Holdout}; empty if single rows can be held out. */
  Optional<Rank> rank(JavaRDD<byte[]> all, long count) throws IOException {
    List<Integer> inputs = inputs();
    ShardFolder.Made<Map<String, String>> chosen = choose(sample(all, count, inputs));
    if (!chosen.error().isEmpty()) {
      say.accept(
          "warn: rows that belong together may be among both training and test rows, since a sample cannot be checked (%s); give testFile"
              .formatted(chosen.error()));
      return Optional.empty();
    }
    String method = chosen.value().getOrDefault("split", "");
    List<Integer> column = positions(List.of(chosen.value().getOrDefault("split-by", "")));
    if (!chosen.value().containsKey("split-by") || column.isEmpty()) {
      if (method.equals("blocks")) {
        say.accept(
            "warn: rows that are close in time have similar labels, so the scores may be too good, but the latest rows would take a class from training; give testFile");
      }
      if (!method.equals("inputs")) {
        return Optional.empty();
      }
      say.accept("info: rows repeat, so those with equal inputs are held out together");
      return Optional.of(Rank.byCells(columns, inputs));
    }
    String name = columns.names().get(column.getFirst());
    if (!method.equals("latest")) {
      say.accept("info: rows with one value of column %s are held out together".formatted(name));
      return Optional.of(Rank.byCells(columns, column));
    } else if (reading == Reading.LOSSY && columns.strings().containsAll(column)) {
      return Optional.empty();
    }
    say.accept(
        "info: rows that are close in time have similar labels, so the latest by column %s are held out"
            .formatted(name));
    return Optional.of(Rank.ByTime.of(columns, column.getFirst(), programs, all));
  }

  private List<Integer> inputs() throws IOException {
    return positions(Json.parse(schema).path("columns").findValuesAsText("name"));
  }

  /** Takes names as the reader spells them. */
  private List<Integer> positions(List<String> names) {
    UnaryOperator<String> normalizer = programs.library().normalizer();
    Set<String> wanted = Set.copyOf(names);
    return IntStream.range(0, columns.names().size())
        .filter(k -> wanted.contains(normalizer.apply(columns.names().get(k))))
        .boxed()
        .toList();
  }

  /** Takes whole groups, since a person's rows would seldom meet in a sample of single rows. */
  private JavaRDD<byte[]> sample(JavaRDD<byte[]> all, long count, List<Integer> inputs)
      throws IOException {
    List<Rank> groupings = new ArrayList<>();
    groupings.add(Rank.byCells(columns, inputs));
    for (int unused : positions(Json.strings(Json.parse(schema).path("ignored")))) {
      boolean mayBeKey =
          columns.strings().contains(unused)
              || programs.library().mayGroupRows(columns.names().get(unused));
      if (mayBeKey && groupings.size() <= MAX_KEYS) {
        groupings.add(Rank.byCells(columns, List.of(unused)));
      }
    }
    double share = SAMPLE_ROWS / (double) count;
    int limit = 1 + (int) (2 * SAMPLE_ROWS / all.getNumPartitions());
    return HashedRows.sorted(
        all.mapPartitions(rows -> lowest(rows, groupings, share, limit)), new ShardRow.ByWorker(1));
  }

  /** Returns the rows that a grouping ranks below the share, at most so many for each. */
  private static Iterator<byte[]> lowest(
      Iterator<byte[]> rows, List<Rank> groupings, double share, int limit) {
    List<byte[]> sample = new ArrayList<>();
    int[] taken = new int[groupings.size()];
    while (rows.hasNext()) {
      byte[] row = rows.next();
      for (int k = 0; k < taken.length; k++) {
        if (taken[k] < limit && groupings.get(k).of(row) < share) {
          taken[k]++;
          sample.add(row);
          break;
        }
      }
    }
    return sample.iterator();
  }

  private ShardFolder.Made<Map<String, String>> choose(JavaRDD<byte[]> sample) {
    // The task must not refer to this record, which Spark cannot send
    Columns table = columns;
    String json = schema;
    Reading earlier = reading;
    Installation installed = programs;
    return sample
        .mapPartitions(rows -> {
          try (ShardFolder folder = ShardFolder.create(installed)) {
            return List.of(folder.split(table, rows, json, earlier)).iterator();
          }
        })
        .collect()
        .getFirst();
  }
}
