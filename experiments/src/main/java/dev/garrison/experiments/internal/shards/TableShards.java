package dev.garrison.experiments.internal.shards;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.internal.PartFiles;
import dev.garrison.experiments.internal.tables.StreamedTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Shards of a table. Their decoded rows are all that training reads. */
record TableShards(StreamedTable table) implements ShardFormat {
  @Override
  public int width() {
    return table.width();
  }

  @Override
  public void read(Path folder, Path file, Executor log, Consumer<double[]> sink) {
    table.read(folder, file, log, sink);
  }

  @Override
  public boolean preview(double[] row, Batch example) {
    table.encode(row, example, 0);
    return true;
  }

  @Override
  public BatchStream batches(WorkerRows rows, Seed seed) {
    BlockShuffle shuffled = new BlockShuffle(rows, seed);
    double[] row = new double[width()];
    return (number, batch) -> {
      long first = Math.multiplyExact(number, batch.size());
      for (int slot = 0; slot < batch.size(); slot++) {
        shuffled.read(first + slot, row);
        table.encode(row, batch, slot);
      }
    };
  }

  @Override
  public List<Path> testFiles(Path path) throws IOException {
    return PartFiles.of(path);
  }

  @Override
  public Dataset test(Path path) {
    return table.load(path);
  }
}
