package dev.garrison.data.sources;

import com.google.common.math.Stats;
import dev.garrison.core.Seed;
import dev.garrison.data.sources.NumericColumns.Quantity;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Scaling;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells bad labels from rows that are so rare elsewhere that the reference model errs on them. */
record RareRows(Dataset data, NumericColumns numbers, ReferenceModel model, SourceJudge judge) {
  /** So many rows each get the nearest of so many trusted rows. */
  private static final int MATCHES = 300;

  /** Withdraws a fault if the inputs in which the source is unlike the others explain it. */
  Evidence explain(Evidence found, int[] rows, List<Quantity> unlike) {
    boolean explained =
        !unlike.isEmpty()
            && switch (found.diagnosis()) {
              case RANDOM_LABELS -> signal(rows) > Spread.threshold(1);
              case SWAPPED_LABELS -> !judge.follows(model.statistics(alike(rows, unlike)));
              default -> false;
            };
    return explained
        ? Evidence.of(Diagnosis.NOT_JUDGED, 0, "the reference model fails on rows like its own")
        : found;
  }

  /** Returns trusted rows that resemble these in some columns. */
  private int[] alike(int[] rows, List<Quantity> columns) {
    int[] own = ReferenceModel.sample(rows, MATCHES);
    int[] pool = model.trustedRows();
    SplittableRandom random = new Seed(0).random();
    return IntStream.range(0, MATCHES)
        .map(k ->
            Stream.generate(() -> pool[(int) (pool.length * Draws.uniform(random))])
                .limit(MATCHES)
                .min(
                    Comparator.comparingDouble(
                        other -> distance(own[k % own.length], other, columns)))
                .orElseThrow())
        .distinct()
        .toArray();
  }

  private double distance(int first, int second, List<Quantity> columns) {
    return columns.stream()
        .mapToDouble(
            column -> Math.abs(numbers.scaled(first, column) - numbers.scaled(second, column)))
        .sum();
  }

  /**
   * Returns whether rows do not even predict each other, although as many trusted rows easily do.
   * Random labels thus stay a fault if the source also moves a column out of range.
   */
  boolean areNoise(int[] rows) {
    int[] control = ReferenceModel.sample(model.trustedRows(), rows.length);
    return signal(rows) < Spread.threshold(1) && signal(control) > 2 * Spread.threshold(1);
  }

  /** Returns the agreement of each quarter with a fit to the other rows, in standard errors. */
  double signal(int[] rows) {
    int[] sample = ReferenceModel.sample(rows, NumericColumns.MAX_ROWS);
    // On the table's scale, the model's bounds would hide how far-off values vary
    Map<Integer, Scaling> own = new HashMap<>();
    for (Quantity column : numbers.quantities()) {
      Stats values =
          Stats.of(
              IntStream.of(sample)
                  .mapToDouble(row -> column.scaling().apply(numbers.cells(row)[column.cell()]))
                  .filter(Double::isFinite));
      if (values.count() > 1 && values.sampleStandardDeviation() > 0) {
        own.put(column.input(), new Scaling(values.mean(), values.sampleStandardDeviation()));
      }
    }
    int[][] quarters = new int[4][];
    Arrays.setAll(
        quarters,
        quarter ->
            IntStream.iterate(quarter, k -> k < sample.length, k -> k + 4)
                .map(k -> sample[k])
                .toArray());
    List<LabelStatistics> fits =
        new ReferenceModel(data, quarters, own).predict(quarter -> true, sample.length);
    return Math.sqrt(sample.length)
        * fits.stream().mapToDouble(LabelStatistics::agreement).sum()
        / 4;
  }
}
