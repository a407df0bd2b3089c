package dev.garrison.spark;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.spark.Partitioner;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * One run under a local master. A single process has the server and all workers, and opens no port.
 */
final class LocalJob {
  private static final int POLL_MILLIS = 100;

  private LocalJob() {}

  /**
   * Trains, and returns the process, which has ended.
   *
   * @throws ExecutionException if Spark's jobs were cancelled; the process has ended then too
   */
  static Child run(JavaSparkContext spark, Installation programs, SparkTable table, String options)
      throws IOException, InterruptedException, ExecutionException {
    String folder = table.here().path().toString();
    Columns columns = table.columns();
    Partitioner workers = table.workers();
    table
        .shards()
        .foreachPartition(
            rows -> new ShardFolder(Path.of(folder), programs).writeShards(columns, rows, workers));
    Child run =
        new Child(
            programs.command("dev.garrison.runner.Main", "--config", options, "--end-with-stdin"),
            table.here().variables(),
            programs::forward);
    try (run) {
      // This job stands for the run in Spark, where users see it and cancel it
      spark.parallelize(List.of(run.pid()), 1).foreachAsync(LocalJob::awaitExit).get();
    }
    return run;
  }

  private static void awaitExit(long pid) throws InterruptedException {
    Optional<ProcessHandle> process = ProcessHandle.of(pid);
    while (process.filter(ProcessHandle::isAlive).isPresent()
        && !TaskContext.get().isInterrupted()) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }
}
