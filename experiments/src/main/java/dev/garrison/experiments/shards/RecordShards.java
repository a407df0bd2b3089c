package dev.garrison.experiments.shards;

import com.google.common.base.Joiner;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.SeededPlan;
import dev.garrison.experiments.datasets.StreamedRecords;
import dev.garrison.experiments.images.ImageArguments;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Schema;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** TFRecord files of images. A row is a record's offset and class; the image stays in its file. */
record RecordShards(Schema schema, String reading) implements ShardFormat {
  private static final String NOT_AUGMENTED = "augment:none";
  static final String FROM_ZERO = "first-label:0";

  RecordShards {
    if (!(schema.inputs() instanceof ImageInputs images
        && schema.shape().isClassification()
        && images.equals(
            StreamedRecords.schema(images.height(), 2, ImageArguments.Fit.of(images)).inputs()))) {
      throw new UserException(
          "the schema of shards must be that of a table or of imagenet; make it with garrison data --write-schema");
    }
  }

  /** The arguments that differ from their defaults, as a manifest stores them. */
  static String reading(boolean augmented, int firstLabel) {
    return Joiner.on(',')
        .skipNulls()
        .join(augmented ? null : NOT_AUGMENTED, firstLabel == 0 ? FROM_ZERO : null);
  }

  private int firstLabel() {
    return reading.contains(FROM_ZERO) ? 0 : 1;
  }

  @Override
  public int width() {
    return 2;
  }

  @Override
  public void read(
      Path folder, Path file, Set<Long> skippedLines, Executor log, Consumer<double[]> sink) {
    int classes = schema.shape().classes();
    StreamedRecords.scan(
        file,
        firstLabel(),
        (offset, label) -> {
          if (label >= classes) {
            throw new UserException(
                "%s: the record at byte %d has a label beyond the schema's %d classes; correct one of them"
                    .formatted(file, offset, classes));
          }
          sink.accept(new double[] {offset.doubleValue(), label});
        });
  }

  @Override
  public boolean preview(double[] row, Batch example) {
    return false;
  }

  @Override
  public BatchStream batches(WorkerRows rows, Seed seed) {
    int size = rows.size();
    SeededPlan.Selection shuffled =
        (number, indices) -> {
          long first = Math.multiplyExact(number, indices.length);
          Arrays.setAll(
              indices,
              slot ->
                  new Permutation(size, seed.derive("epoch", (first + slot) / size))
                      .at((int) ((first + slot) % size)));
        };
    return batches(rows, SeededPlan.endless(seed, shuffled));
  }

  @Override
  public BatchStream batches(WorkerRows rows, BatchPlan plan) {
    List<Path> files =
        rows.shards().stream()
            .map(shard -> StreamedRecords.seekable(shard.source(), shard.rows().path().getParent()))
            .toList();
    ByteBuffer row = RowFile.buffer(1, width());
    return StreamedRecords.stream(
        rows.size(),
        index -> {
          int shard = rows.shardOf(index);
          rows.shards().get(shard).checkUnchanged();
          rows.read(new int[] {index}, 1, row.clear());
          return new StreamedRecords.Place(
              files.get(shard), (long) row.getDouble(0), (int) row.getDouble(Double.BYTES));
        },
        plan,
        !reading.contains(NOT_AUGMENTED),
        (ImageInputs) schema.inputs());
  }

  @Override
  public List<Path> testFiles(Path path) {
    return StreamedRecords.testFiles(path);
  }

  @Override
  public Dataset test(Path path, Optional<String> sourceColumn) {
    return StreamedRecords.test(path, firstLabel(), schema);
  }
}
