package dev.garrison.experiments.shards;

import com.google.common.collect.ImmutableList;
import com.google.common.math.StatsAccumulator;
import com.google.common.primitives.Ints;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Counts and averages the rows of one file, for its entry in a manifest. One thread. */
final class ShardSurvey {

  private final ShardFormat format;
  private final Batch example;
  private final int[] classes;
  private final double[] sums;
  private final List<StatsAccumulator> moments;
  private boolean averaged;
  private int rows;

  private ShardSurvey(ShardFormat format, DataShape shape) {
    this.format = format;
    example = new Batch(shape, 1);
    moments = Stream.generate(StatsAccumulator::new).limit(format.width()).toList();
    classes = new int[shape.classes()];
    sums = new double[Math.min(MeanInput.MOST, shape.features()) + 1];
  }

  /** Empty for a file without rows. */
  static Optional<Shard> of(
      ShardFormat format,
      DataShape shape,
      Path folder,
      Path file,
      Set<Long> totals,
      Executor log,
      ScalingVote scalings,
      Consumer<double[]> observer) {
    String stamp = LocalShard.stampOf(file);
    ShardSurvey seen = new ShardSurvey(format, shape);
    format.read(folder, file, totals, log, observer.andThen(seen::add));
    Shard shard =
        new Shard(
            folder.relativize(file).toString(),
            0,
            file.toFile().length(),
            LocalShard.sha256(file),
            seen.rows,
            Ints.asList(seen.classes),
            seen.averaged
                ? DoubleStream.of(seen.sums)
                    .mapToObj(sum -> Math.rint(100 * sum / seen.rows) / 100 + 0.0)
                    .toList()
                : List.of(),
            Optional.of(ImmutableList.sortedCopyOf(totals))
                .filter(lines -> !lines.isEmpty())
                .map(List::copyOf));
    LocalShard.checkStamp(file, stamp);
    scalings.add(file, seen.moments.stream().map(StatsAccumulator::snapshot).toList());
    return seen.rows == 0 ? Optional.empty() : Optional.of(shard);
  }

  private void add(double[] row) {
    rows = Math.incrementExact(rows);
    for (int k = 0; k < row.length; k++) {
      if (!Double.isNaN(row[k])) {
        moments.get(k).add(row[k]);
      }
    }
    if (classes.length > 0) {
      classes[(int) row[row.length - 1]]++;
    }
    averaged = format.preview(row, example);
    if (averaged) {
      for (int k = 0; k < sums.length - 1; k++) {
        sums[k] += example.inputs()[k];
      }
      sums[sums.length - 1] += example.targets()[0];
    }
  }
}
