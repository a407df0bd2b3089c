package dev.garrison.spark;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.spark.SparkThrowable;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.rdd.PartitionPruningRDD;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import scala.Function1;
import scala.Tuple2;

/**
 * One of Spark's tables as a shard for each worker. Executors make the schema and the shards; the
 * driver gets the manifest, and the rows that are held out for tests.
 *
 * @param shards a sorted partition of {@link ShardRow}s for each worker
 * @param dataset the value of the runner's {@code --dataset}
 * @param warnings about the table's files
 */
record SparkTable(Columns columns, JavaRDD<String> shards, String dataset, List<String> warnings) {
  private static final int SAMPLE_ROWS = 10_000;
  private static final double TEST_ROWS = 10_000;
  private static final double TEST_SHARE = 0.2;
  private static final int FEWEST_PER_WORKER = 20;

  /** Runs the jobs that come before training. */
  static SparkTable prepare(TableSettings settings) throws IOException {
    try {
      SparkSession session = SparkSession.builder().getOrCreate();
      // These types print the same in every time zone
      session.conf().set("spark.sql.datetime.java8API.enabled", "true");
      Dataset<Row> table = null;
      for (String statement : settings.statements()) {
        table = session.sql(statement);
      }
      Columns columns = Columns.of(table.schema().fields(), settings.label());
      SourceFiles files = SourceFiles.check(table, columns, settings);
      files.warnings().forEach(System.err::println);
      return shard(columns, files, settings);
    } catch (Exception e) {
      // Scala throws these without declaring them
      if (e instanceof SparkThrowable) {
        throw new Refusal(
            "Spark cannot read the table: %s; check spark.garrison.table and spark.garrison.sql"
                .formatted(e.getMessage().strip().lines().findFirst().orElse("")));
      }
      throw e;
    }
  }

  private static SparkTable shard(Columns columns, SourceFiles files, TableSettings settings)
      throws IOException {
    JavaRDD<Row> table = files.table().javaRDD();
    int workers = settings.workers();
    JavaRDD<String> all =
        sorted(
            table
                .mapToPair(row -> new Tuple2<>(ShardRow.text(row), 1L))
                .reduceByKey(Long::sum, Math.max(workers, table.getNumPartitions()))
                .flatMap(
                    equal ->
                        LongStream.range(0, equal._2())
                            .mapToObj(copy -> ShardRow.of(equal._1(), copy))
                            .iterator()),
            workers);
    long count = all.count();
    if (count < (long) FEWEST_PER_WORKER * workers) {
      throw new Refusal(
          "Spark's table has %d rows, and each of %d workers needs %d; add rows, or take fewer workers"
              .formatted(count, workers, FEWEST_PER_WORKER));
    }
    double share =
        settings.testFile().isPresent() ? 0 : Math.min(TEST_SHARE, TEST_ROWS / (double) count);
    JavaRDD<String> shards = all.filter(row -> !ShardRow.isHeldOut(row, share));
    // Spark deletes the driver's folder when it stops
    ShardFolder here = ShardFolder.create();
    Path manifest = here.merge(parts(columns, shards, schema(columns, all, settings.task())));
    if (share > 0) {
      List<String> test = all.filter(row -> ShardRow.isHeldOut(row, share)).collect();
      here.write(columns, test.iterator(), row -> "test.csv");
      System.err.printf(
          "info: %d of the table's %d rows are held out, and go to the driver for tests%n",
          test.size(), count);
    }
    return new SparkTable(
        columns,
        shards,
        "shards,file:(%s),test-file:(%s)"
            .formatted(
                manifest, settings.testFile().orElse(here.path().resolve("test.csv").toString())),
        files.warnings());
  }

  private static JavaRDD<String> sorted(JavaRDD<String> rows, int partitions) {
    return rows.mapToPair(row -> new Tuple2<>(row, true))
        .repartitionAndSortWithinPartitions(new ShardRow.ByWorker(partitions))
        .keys();
  }

  private static String schema(Columns columns, JavaRDD<String> all, String task) {
    int each = 1 + SAMPLE_ROWS / all.getNumPartitions();
    return sorted(all.mapPartitions(rows -> sample(columns, rows, each)), 1)
        .mapPartitions(
            rows -> {
              try (ShardFolder folder = ShardFolder.create()) {
                return List.of(folder.schema(columns, rows, task)).iterator();
              }
            })
        .collect()
        .get(0)
        .orRefuse();
  }

  /**
   * A partition's first rows, which are random, and each later one with a new category or class.
   */
  private static Iterator<String> sample(Columns columns, Iterator<String> rows, int size) {
    Columns.Seen seen = columns.new Seen();
    List<String> sample = new ArrayList<>();
    rows.forEachRemaining(
        row -> {
          if (seen.add(ShardRow.cells(row)) || sample.size() < size) {
            sample.add(row);
          }
        });
    return sample.iterator();
  }

  private static List<ShardFolder.Made> parts(
      Columns columns, JavaRDD<String> shards, String schema) {
    int workers = shards.getNumPartitions();
    return shards
        .mapPartitions(
            rows -> {
              try (ShardFolder folder = ShardFolder.create()) {
                folder.writeShards(columns, rows, workers);
                return List.of(folder.part(schema)).iterator();
              }
            })
        .collect();
  }

  /** The rows of a node's workers, as one partition. Workers take the nodes in turn. */
  JavaRDD<String> ofNode(int node, int nodes) {
    return shards
        .wrapRDD(
            PartitionPruningRDD.create(
                shards.rdd(),
                (Function1<Object, Object> & Serializable)
                    worker -> (Integer) worker % nodes == node))
        .coalesce(1);
  }
}
