package dev.garrison.data.sources;

import dev.garrison.core.Batch;
import dev.garrison.data.statistics.Medians;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects the rows on which a task and a model are chosen. It leaves out the suspects, the sources
 * with another unit or level, and the rows with a huge value, and samples large sources, so that
 * each source's influence is bounded.
 */
public final class TrialRows {
  private static final int MAX_GROUPS = 15;

  /** The limit on a standardized value. */
  private static final float MAX_VALUE = 30;

  private TrialRows() {}

  /**
   * Makes the same selection from another encoding of the same rows.
   *
   * @param knowsSource whether the source is an input, so that a model can learn each one's level
   */
  public static Dataset of(Dataset train, Dataset encoding, boolean knowsSource) {
    RowSources sources = train.rowSources().orElseThrow();
    SourceAudit audit = SourceAudit.of(train);
    long[] sizes = sources.sizes();
    IntPredicate leftOut =
        source -> audit.isSuspect(source) || (!knowsSource && audit.misleading().contains(source));
    Arrays.setAll(sizes, source -> leftOut.test(source) ? 0 : sizes[source]);
    int[][] groups = sources.rowsByGroup(SourcePacking.bySize(sizes, MAX_GROUPS), MAX_GROUPS);
    double usualSize =
        Medians.of(Stream.of(groups).mapToDouble(rows -> rows.length).filter(size -> size > 0));
    long limit = Math.max(100, Math.round(2 * usualSize));
    int[] sample =
        Stream.of(groups)
            .flatMapToInt(rows -> IntStream.of(ReferenceModel.sample(rows, limit)))
            .sorted()
            .toArray();
    Batch batch = new Batch(train.shape(), 1);
    int[] usual = IntStream.of(sample).filter(row -> isUsual(train, row, batch)).toArray();
    // If most rows are beyond the limit, the table is just not standardized
    return sample.length == 0
        ? encoding
        : encoding.subset(2 * usual.length > sample.length ? usual : sample);
  }

  private static boolean isUsual(Dataset train, int row, Batch batch) {
    train.read(row, batch, 0);
    for (float input : batch.inputs()) {
      if (!(Math.abs(input) <= MAX_VALUE)) {
        return false;
      }
    }
    return train.shape().isClassification() || Math.abs(batch.targets()[0]) <= MAX_VALUE;
  }
}
