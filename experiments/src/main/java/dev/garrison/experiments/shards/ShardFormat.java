package dev.garrison.experiments.shards;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** How a kind of shard becomes rows of numbers with the label last, and those become batches. */
interface ShardFormat {
  static ShardFormat of(Schema schema, SchemaAnnotations annotations, String reading) {
    return schema.inputs() instanceof TableInputs
        ? new TableShards(schema, annotations, reading, false)
        : new RecordShards(schema, reading);
  }

  /** The numbers in a row. */
  int width();

  /** Hands over each row of a file below a folder, and the calls that log notes about it. */
  void read(Path folder, Path file, Set<Long> skippedLines, Executor log, Consumer<double[]> sink);

  /** Writes a row's example into a batch of one; false if the row alone does not give it. */
  boolean preview(double[] row, Batch example);

  /** Endless batches, in which each epoch has every row once. */
  BatchStream batches(WorkerRows rows, Seed seed);

  /** Batches of the rows that a plan chooses. */
  BatchStream batches(WorkerRows rows, BatchPlan plan);

  /** The files that {@link #test} reads. */
  List<Path> testFiles(Path path) throws IOException;

  /** Reads the test examples, with their sources if they are a table that has this column. */
  Dataset test(Path path, Optional<String> sourceColumn);
}
