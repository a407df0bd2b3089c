package dev.garrison.spark;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.StorageLevels;
import org.apache.spark.api.java.function.Function;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;

/**
 * The jobs that come before training. Executors make the schema and the shards; the driver gets the
 * manifest, and the rows that are held out.
 *
 * @param validation the share of rows to hold out for that, or 0
 * @param resumable whether a later application may resume the run
 * @param resumed the data of the run that is resumed, if any; it is asked once the table has passed
 *     the checks that need none of Garrison's programs
 * @param bySource empty unless each source is to stay with one worker
 * @param say gets lines that begin with {@code info:} or {@code warn:}
 */
record Sharding(
    TableSettings settings,
    Installation programs,
    double validation,
    boolean resumable,
    Supplier<Map<String, String>> resumed,
    Optional<SourceRanking.Request> bySource,
    Consumer<String> say) {
  private static final int SAMPLE_ROWS = 10_000;

  /** Rare words need a larger sample, which has about this size at most. */
  private static final int SPARSE_SAMPLE_ROWS = 100_000;

  private static final int SPARSE_SAMPLE_BYTES = 32 << 20;

  private static final double HELD_ROWS = 10_000;
  private static final double TEST_SHARE = 0.2;
  private static final int FEWEST_PER_WORKER = 20;

  /** The test file of a run whose rows were held out singly, as all were before 0.9.0. */
  private static final String SINGLE_ROWS = "test";

  /** Returns whether to search for a split, given the data of the run that is resumed, if any. */
  static boolean searchesSplit(TableSettings settings, Map<String, String> resumed) {
    return settings.testFile().isEmpty()
        && !resumed.getOrDefault("test-file", "").matches(".*/" + SINGLE_ROWS + "\\.\\w+");
  }

  SparkTable prepare(Dataset<Row> table, Columns columns) throws IOException {
    List<String> warnings = new ArrayList<>();
    Optional<String> doubts = Repeatability.doubts(table);
    if (doubts.isPresent() && resumable) {
      warnings.add(
          "warn: the query may give other rows each time (%s); it is evaluated once for this run, but a resume may refuse its shards, so save the table first"
              .formatted(doubts.get()));
    }
    SourceFiles files = SourceFiles.check(table, columns, settings, programs);
    warnings.addAll(files.warnings());
    warnings.forEach(say);
    // Rows that Spark cannot compute again need a second copy to outlast an executor
    HashedRows stored =
        HashedRows.of(
            files.table().javaRDD().map(columns.format()::encode),
            settings.workers(),
            doubts.isPresent() && Slots.executors(table.sparkSession().sparkContext()) > 1
                ? StorageLevels.DISK_ONLY_2
                : StorageLevels.DISK_ONLY);
    ShardFolder here = ShardFolder.create(programs);
    SparkTable made = null;
    try {
      made = shard(columns, stored, here, warnings);
      return made;
    } finally {
      if (made == null) {
        SparkTable.release(stored, here);
      }
    }
  }

  private SparkTable shard(
      Columns columns, HashedRows stored, ShardFolder here, List<String> warnings)
      throws IOException {
    int workers = settings.workers();
    JavaRDD<byte[]> all = stored.all();
    long count = all.count();
    if (count < (long) FEWEST_PER_WORKER * workers) {
      throw new Refusal(
          "Spark's table has %d rows, and each of %d workers needs %d; add rows, or take fewer workers"
              .formatted(count, workers, FEWEST_PER_WORKER));
    }
    Map<String, String> earlier = resumed.get();
    Reading reading = Reading.of(earlier);
    if (reading != Reading.LOSSY) {
      Optional<TotalRows> totals = TotalRows.in(all, count, columns, programs);
      if (totals.isPresent()) {
        all = all.filter(totals.get().others());
        count -= totals.get().count();
        say.accept(
            "info: %d rows hold the sums of other rows, and are left out"
                .formatted(totals.get().count()));
      }
    }
    double most = HELD_ROWS / (double) count;
    double test = settings.testFile().isPresent() ? 0 : Math.min(TEST_SHARE, most);
    double held = test + Math.min(validation * (1 - test), most);
    Holdout byRow = Holdout.byRow(test, held);
    int sampleRows = sampleRows(columns, all, count);
    Optional<SourceRanking> sources = sources(columns, all.filter(byRow::isTraining), 1 - held);
    String schema =
        schema(
                columns,
                all,
                sampleRows,
                sources.isPresent() ? sources.get().sample(sampleRows) : row -> true,
                settings.task(),
                accepted(columns),
                reading,
                programs)
            .orRefuse(say);
    boolean searches = searchesSplit(settings, earlier);
    Optional<Rank> rank =
        searches
            ? new SplitSearch(columns, schema, reading, programs, say).rank(all, count)
            : Optional.empty();
    Holdout holdout = byRow;
    if (rank.isPresent()) {
      int testRows = (int) Math.ceil(test * (double) count);
      int validationRows = (int) Math.ceil((held - test) * (double) count);
      holdout = Holdout.byRank(all, rank.get(), testRows, validationRows);
    }
    if (reading == Reading.CURRENT
        && validation > 0
        && Json.parse(schema).path("label").has("classes")
        && !(holdout.rank() instanceof Rank.ByTime)) {
      holdout = holdout.validatingEachClass(all, columns);
    }
    if (rank.isPresent() || !holdout.equals(byRow)) {
      sources = sources(columns, all.filter(holdout::isTraining), rank.isPresent() ? 1 : 1 - held);
    }
    JavaRDD<byte[]> training = all.filter(holdout::isTraining);
    Optional<SourceRanking.Packing> packing =
        sources.isPresent() ? Optional.of(sources.get().pack(programs, schema)) : Optional.empty();
    JavaRDD<byte[]> shards =
        packing.map(packed -> HashedRows.sorted(training, packed.workers())).orElse(training);
    Path manifest =
        here.merge(
            reading.manifest,
            parts(columns, shards, schema, programs),
            line -> {
              // Shards differ by chance or by design, so only the notes on their cells count
              if (line.matches("\\w+: worker-\\d+\\.rows: .*")) {
                say.accept(line);
              }
            });
    String testName = searches ? "held-out" : SINGLE_ROWS;
    if (held > 0) {
      List<byte[]> rows = all.filter(holdout::isSent).collect();
      Map<Boolean, List<byte[]>> parts =
          rows.stream().collect(Collectors.partitioningBy(holdout::isTest));
      here.write(columns, parts.get(true).iterator(), row -> testName);
      here.write(columns, parts.get(false).iterator(), row -> "validation");
      say.accept(
          "info: %d of the table's %d rows are held out, and go to the driver for tests"
              .formatted(rows.size(), count));
    }
    String dataset =
        "shards,file:(%s),test-file:(%s)"
            .formatted(
                manifest, settings.testFile().orElse(here.file(columns, testName).toString()));
    if (validation > 0) {
      dataset += ",validation-file:(" + here.file(columns, "validation") + ")";
    }
    return new SparkTable(columns, stored, shards, packing, here, schema, dataset, warnings);
  }

  /** Beside a test file, no key can flatter the scores, so only the label needs a decision. */
  private List<String> accepted(Columns columns) {
    List<String> accepted = new ArrayList<>();
    for (String name : columns.names()) {
      if (settings.accept().stream().anyMatch(name::equalsIgnoreCase)
          || (settings.testFile().isPresent()
              && !name.equals(columns.names().get(columns.label())))) {
        accepted.add(name);
      }
    }
    return accepted;
  }

  private Optional<SourceRanking> sources(Columns columns, JavaRDD<byte[]> training, double share) {
    return bySource.map(request -> new SourceRanking(columns, training, share, request));
  }

  private static int sampleRows(Columns columns, JavaRDD<byte[]> all, long count) {
    if (columns.vectors().isEmpty()) {
      return SAMPLE_ROWS;
    }
    long rowBytes = all.map(row -> (long) row.length).fold(0L, Long::sum) / count;
    return (int) Math.min(SPARSE_SAMPLE_ROWS, SPARSE_SAMPLE_BYTES / rowBytes);
  }

  private static ShardFolder.Made<String> schema(
      Columns columns,
      JavaRDD<byte[]> all,
      int sampleRows,
      Function<byte[], Boolean> eligible,
      String task,
      List<String> accepted,
      Reading reading,
      Installation programs) {
    int each = 1 + sampleRows / all.getNumPartitions();
    return HashedRows.sorted(
            all.mapPartitions(rows -> sample(columns, rows, eligible, each)),
            new ShardRow.ByWorker(1))
        .mapPartitions(rows -> {
          try (ShardFolder folder = ShardFolder.create(programs)) {
            return List.of(folder.schema(columns, rows, task, accepted, reading)).iterator();
          }
        })
        .collect()
        .get(0);
  }

  /**
   * A partition's first eligible rows, which are random, and each later one with a new category or
   * class.
   */
  private static Iterator<byte[]> sample(
      Columns columns, Iterator<byte[]> rows, Function<byte[], Boolean> eligible, int size)
      throws Exception {
    Columns.Seen seen = columns.new Seen();
    List<byte[]> sample = new ArrayList<>();
    while (rows.hasNext()) {
      byte[] row = rows.next();
      if (seen.add(columns.cells(row)) || (sample.size() < size && eligible.call(row))) {
        sample.add(row);
      }
    }
    return sample.iterator();
  }

  private static List<ShardFolder.Made<String>> parts(
      Columns columns, JavaRDD<byte[]> shards, String schema, Installation programs) {
    return shards
        .mapPartitionsWithIndex(
            (worker, rows) -> {
              try (ShardFolder folder = ShardFolder.create(programs)) {
                return List.of(folder.part(columns, rows, worker, schema)).iterator();
              }
            },
            false)
        .collect();
  }
}
