package dev.garrison.experiments.shards;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.data.folders.PartFiles;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.tables.StreamedTable;
import dev.garrison.data.tables.reading.EarlierEncoding;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Shards of a table. Their decoded rows are all that training reads. */
final class TableShards implements ShardFormat {
  private final StreamedTable table;
  private final Function<Path, StreamedTable> forFile;

  /** The files of an early manifest each have their {@link EarlierEncoding}. */
  TableShards(Schema schema, SchemaAnnotations annotations, String reading, boolean early) {
    table = new StreamedTable(schema, annotations, TableFormat.parse(reading));
    forFile =
        early
            ? file -> new StreamedTable(schema, annotations, EarlierEncoding.format(reading, file))
            : file -> table;
  }

  StreamedTable table() {
    return table;
  }

  @Override
  public int width() {
    return table.width();
  }

  @Override
  public void read(
      Path folder, Path file, Set<Long> skippedLines, Executor log, Consumer<double[]> sink) {
    forFile.apply(file).read(folder, file, skippedLines, log, (raw, sparse) -> sink.accept(raw));
  }

  boolean hasSparseCells() {
    return !table.emptySparseCells().isEmpty();
  }

  @Override
  public boolean preview(double[] row, Batch example) {
    // Texts stay empty, or the manifest's means would reveal their words
    table.encode(row, table.emptySparseCells(), example, 0);
    return true;
  }

  @Override
  public BatchStream batches(WorkerRows rows, Seed seed) {
    BlockShuffle shuffled = new BlockShuffle(rows, seed);
    return (number, batch) -> {
      long first = Math.multiplyExact(number, batch.size());
      double[][] values = new double[batch.size()][width()];
      int[] chosen = new int[batch.size()];
      Arrays.setAll(chosen, slot -> shuffled.read(first + slot, values[slot]));
      encode(rows, chosen, values, batch);
    };
  }

  @Override
  public BatchStream batches(WorkerRows rows, BatchPlan plan) {

    return (number, batch) -> {
      int[] chosen = new int[batch.size()];
      plan.examples(number, chosen);
      int[] ascending = IntStream.of(chosen).sorted().distinct().toArray();
      ByteBuffer read = RowFile.buffer(ascending.length, width());
      rows.read(ascending, 1, read);
      double[][] values = new double[batch.size()][width()];
      for (int slot = 0; slot < chosen.length; slot++) {
        int offset = Arrays.binarySearch(ascending, chosen[slot]) * RowFile.rowBytes(width());
        Arrays.setAll(values[slot], k -> read.getDouble(offset + k * Double.BYTES));
      }
      encode(rows, chosen, values, batch);
    };
  }

  private void encode(WorkerRows rows, int[] chosen, double[][] values, Batch batch) {
    Map<Integer, List<SparseCell>> sparse = hasSparseCells() ? rows.readSparse(chosen) : Map.of();
    for (int slot = 0; slot < chosen.length; slot++) {
      table.encode(values[slot], sparse.getOrDefault(chosen[slot], List.of()), batch, slot);
    }
  }

  @Override
  public List<Path> testFiles(Path path) throws IOException {
    return PartFiles.of(path);
  }

  @Override
  public Dataset test(Path path, Optional<String> sourceColumn) {
    return forFile.apply(path).load(path, sourceColumn);
  }
}
