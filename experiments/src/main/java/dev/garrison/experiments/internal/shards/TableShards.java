package dev.garrison.experiments.internal.shards;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.internal.folders.PartFiles;
import dev.garrison.experiments.internal.tables.StreamedTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.IntStream;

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
  public BatchStream batches(WorkerRows rows, BatchPlan plan) {
    double[] row = new double[width()];
    return (number, batch) -> {
      int[] chosen = new int[batch.size()];
      plan.examples(number, chosen);
      int[] ascending = IntStream.of(chosen).sorted().distinct().toArray();
      ByteBuffer read = RowFile.buffer(ascending.length, width());
      rows.read(ascending, 1, read);
      for (int slot = 0; slot < chosen.length; slot++) {
        int offset = Arrays.binarySearch(ascending, chosen[slot]) * RowFile.rowBytes(width());
        Arrays.setAll(row, k -> read.getDouble(offset + k * Double.BYTES));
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
