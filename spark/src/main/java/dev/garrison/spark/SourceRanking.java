package dev.garrison.spark;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.spark.Partitioner;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.api.java.function.Function;
import org.apache.spark.broadcast.Broadcast;
import scala.Tuple2;

/**
 * Judges a table's sources on the executors, and packs them into workers. Each task judges a panel
 * of whole sources, of which large ones are sampled, and one task then packs all. The driver gets a
 * few numbers for each source, and no row. Not thread-safe.
 */
final class SourceRanking {
  private static final int MIN_SOURCES = 3;
  private static final int MAX_SOURCES = 250_000;
  private static final double MAX_SOURCES_PER_ROW = 0.9;
  private static final int MAX_PANEL_CELLS = 4_000_000;
  private static final int CELLS_PER_VECTOR = 100;
  private static final int MIN_SOURCE_ROWS = 50;
  private static final int MAX_SOURCE_ROWS = 5000;

  /** A panel has room for so many of the largest sources, so that sound ones are its majority. */
  private static final int MIN_PANEL_SOURCES = 40;

  /** The number of workers and f, as far as the user has given them. */
  record Request(Optional<Integer> workers, Optional<Integer> f) {}

  /**
   * The result.
   *
   * @param json the findings and the packing, for the run
   */
  record Packing(Partitioner workers, int f, String json) {}

  private final Columns columns;
  private final JavaRDD<byte[]> training;
  private final double trainingShare;
  private final Request request;
  private final JavaSparkContext spark;
  private final Broadcast<Map<String, Long>> sizes;
  private final int sourceRows;

  /** Counts the sources of the training rows, whose positions lie below this share. */
  SourceRanking(Columns columns, JavaRDD<byte[]> training, double trainingShare, Request request) {
    this.columns = columns;
    this.training = training;
    this.trainingShare = trainingShare;
    this.request = request;
    spark = JavaSparkContext.fromSparkContext(training.context());
    sourceRows =
        Math.max(
            MIN_SOURCE_ROWS,
            Math.min(
                MAX_SOURCE_ROWS,
                MAX_PANEL_CELLS
                    / (columns.names().size() + CELLS_PER_VECTOR * columns.vectors().size())
                    / MIN_PANEL_SOURCES));
    Map<String, Long> counts = new HashMap<>();
    training
        .filter(row -> !Cells.isMissing(columns.cells(row).get(columns.label())))
        .mapToPair(row -> new Tuple2<>(sourceOf(row), 1L))
        .reduceByKey(Long::sum, 1)
        .take(MAX_SOURCES + 1)
        .forEach(count -> counts.put(count._1(), count._2()));
    check(counts);
    sizes = spark.broadcast(counts);
  }

  private static String sourceOf(byte[] row) {
    return Cells.firstString(ShardRow.cells(row));
  }

  private void check(Map<String, Long> counts) {
    int count = counts.size();
    long rows = counts.values().stream().mapToLong(Long::longValue).sum();
    String column = "sourceCol: " + columns.names().get(0);
    if (counts.containsKey("")) {
      throw new Refusal(
          column
              + " is null or empty in some rows, but each row needs its source; fill it in, with one name like unknown for all such rows");
    } else if (count < MIN_SOURCES) {
      throw new Refusal(
          "%s has fewer than the %d sources that it takes to outvote a bad one; name a finer column, or leave sourceCol out"
              .formatted(column, MIN_SOURCES));
    } else if (count > MAX_SOURCES) {
      throw new Refusal(
          "%s has more than the limit of %d sources; group them, for example by a hash"
              .formatted(column, MAX_SOURCES));
    } else if (count > MAX_SOURCES_PER_ROW * (double) rows) {
      throw new Refusal(
          "%s has %d different values in %d training rows, so it names rows and not their sources; name a column like the rater or the branch"
              .formatted(column, count, rows));
    } else if (request.workers().orElse(0) > count || 2L * request.f().orElse(0) >= count) {
      throw new Refusal(
          "%s has %d sources, which allow numWorkers up to %d and f up to %d; lower these, or leave them out"
              .formatted(column, count, count, (count - 1) / 2));
    }
  }

  private long sampledRows() {
    return sizes.value().values().stream().mapToLong(size -> Math.min(size, sourceRows)).sum();
  }

  /**
   * Returns a filter for about so many training rows at most, in which no source counts for much.
   */
  Function<byte[], Boolean> sample(long maxRows) {
    Broadcast<Map<String, Long>> counts = sizes;
    double limit = sourceRows;
    double share = trainingShare * Math.min(1, (double) maxRows / (double) sampledRows());
    return row -> {
      Long size = counts.value().get(sourceOf(row));
      return size != null
          && ShardRow.position(row) < share * Math.min(1, limit / size.doubleValue());
    };
  }

  /** Judges and packs the sources, under the table's schema. */
  Packing pack(Installation programs, String schema) throws IOException {
    // The shards have the same rows, and repeat the notes on them
    String json = judge(measure(programs, schema), programs).orRefuse(note -> {});
    JsonNode packed = Json.parse(json);
    Map<String, Integer> workers = new HashMap<>();
    for (int k = 0; k < packed.get("shards").size(); k++) {
      workers.put(
          packed.get("findings").get(k).get("name").asText(),
          Math.max(0, packed.get("shards").get(k).asInt()));
    }
    return new Packing(
        new BySource(spark.broadcast(workers), packed.at("/size/workers").asInt()),
        packed.at("/size/f").asInt(),
        json);
  }

  private Partitioner panels(Library library) {
    List<String> names = sizes.value().keySet().stream().sorted().toList();
    int count = (int) (1 + (sampledRows() - 1) / ((long) MIN_PANEL_SOURCES * sourceRows));
    int[] packing =
        library.packBySize(
            names.stream()
                .mapToLong(name -> Math.min(sizes.value().get(name), sourceRows))
                .toArray(),
            count);
    Map<String, Integer> panels = new HashMap<>();
    for (int k = 0; k < packing.length; k++) {
      panels.put(names.get(k), packing[k]);
    }
    return new BySource(spark.broadcast(panels), count);
  }

  private JavaRDD<ShardFolder.Made<byte[]>> measure(Installation programs, String schema) {
    Columns table = columns;
    return HashedRows.sorted(training.filter(sample(Long.MAX_VALUE)), panels(programs.library()))
        .mapPartitions(rows -> {
          try (ShardFolder folder = ShardFolder.create(programs)) {
            folder.write(table, rows, row -> "sample");
            return List.of(
                    folder.make(library ->
                        library.measureSources(
                            folder.file(table, "sample"), schema, table.names().get(0))))
                .iterator();
          }
        });
  }

  private ShardFolder.Made<String> judge(
      JavaRDD<ShardFolder.Made<byte[]>> measured, Installation programs) {
    String column = columns.names().get(0);
    Broadcast<Map<String, Long>> counts = sizes;
    Integer workers = request.workers().orElse(null);
    Integer f = request.f().orElse(null);
    return measured
        .repartition(1)
        .mapPartitions(results -> {
          List<byte[]> panels = new ArrayList<>();
          while (results.hasNext()) {
            ShardFolder.Made<byte[]> panel = results.next();
            if (!panel.error().isEmpty()) {
              return List.of(new ShardFolder.Made<String>(null, List.of(), panel.error()))
                  .iterator();
            }
            panels.add(panel.value());
          }
          try (ShardFolder folder = ShardFolder.create(programs)) {
            return List.of(
                    folder.make(
                        library -> library.packSources(column, panels, counts.value(), workers, f)))
                .iterator();
          }
        })
        .collect()
        .get(0);
  }

  /** Keeps each source's rows in one partition. A source without labels goes to the first. */
  private static final class BySource extends Partitioner {
    private static final long serialVersionUID = 1L;
    private final Broadcast<Map<String, Integer>> partitions;
    private final int count;

    BySource(Broadcast<Map<String, Integer>> partitions, int count) {
      this.partitions = partitions;
      this.count = count;
    }

    @Override
    public int numPartitions() {
      return count;
    }

    @Override
    public int getPartition(Object row) {
      return partitions.value().getOrDefault(sourceOf((byte[]) row), 0);
    }
  }
}
