package dev.garrison.experiments.arrays;

import dev.garrison.core.Batch;
import dev.garrison.experiments.ArrayDataset;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.TableDataset;
import dev.garrison.experiments.traits.Layered;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/** Looks for raw columns in an experiment object, whose examples Garrison does not scale. */
public final class UnscaledColumns {
  private static final int MAX_ROWS = 100;

  /** A column of a greater mean magnitude drowns the standardized ones beside it. */
  private static final double MAX_MAGNITUDE = 100;

  private UnscaledColumns() {}

  /**
   * Returns a warning about the first such column. Other models than layered ones may take tokens,
   * and get none.
   */
  public static Optional<String> warning(Experiment experiment) {
    Dataset data = experiment.train();
    if (!(experiment.model() instanceof Layered)
        || !(data instanceof TableDataset || data instanceof ArrayDataset)) {
      return Optional.empty();
    }
    Batch example = new Batch(data.shape(), 1);
    double[] means = new double[data.shape().features()];
    int rows = Math.min(MAX_ROWS, data.size());
    for (int row = 0; row < rows; row++) {
      data.read(row, example, 0);
      Arrays.setAll(means, k -> means[k] + (double) Math.abs(example.inputs()[k]) / rows);
    }
    return IntStream.range(0, means.length)
        .filter(k -> means[k] > MAX_MAGNITUDE)
        .mapToObj(k ->
            "input %d has values around %.0f, and an Experiment object is not scaled; standardize it, or train with RunConfig.builder().data(Dataset.of(x, y))"
                .formatted(k, means[k]))
        .findFirst();
  }
}
