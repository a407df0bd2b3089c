package dev.garrison.experiments.calibration;

import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Fits a model's output bias to a site's training examples, so that each class's mean probability
 * is its share there. Unlike the logarithms of the shares, a fit allows for inputs that already
 * explain why the site's shares are unusual. {@link BiasSolver} spares the classes with few
 * examples. Thread-safe.
 */
public final class BiasFit {
  /** The classes share this many examples equally, since every evaluation needs a fit. */
  private static final int MAX_ROWS = 8192;

  /** The lowest logit that counts, relative to an example's highest, so that no odds are zero. */
  private static final double MIN_LOGIT = -60;

  private final OutputBias bias;
  private final Dataset sample;
  private final int[] counts;

  /** For each class, the number of examples that a sampled one stands for. */
  private final double[] weights;

  /** Takes evenly spaced examples of each class. */
  public BiasFit(OutputBias bias, Dataset train) {
    this.bias = bias;
    weights = new double[train.shape().classes()];
    counts = new int[weights.length];
    Map<Integer, List<Integer>> byClass =
        IntStream.range(0, train.size())
            .boxed()
            .collect(Collectors.groupingBy(row -> (int) train.target(row)));
    IntStream.Builder rows = IntStream.builder();
    byClass.forEach((k, members) -> {
      int taken =
          train.size() <= MAX_ROWS
              ? members.size()
              : Ints.constrainToRange(MAX_ROWS / byClass.size(), 1, members.size());
      counts[k] = members.size();
      weights[k] = (double) members.size() / taken;
      IntStream.range(0, taken).forEach(i -> rows.add(members.get((int) (i * weights[k]))));
    });
    sample = train.subset(rows.build().sorted().toArray());
  }

  /**
   * Returns the shift with the lowest penalized log loss. Examples with non-finite logits are
   * skipped.
   */
  public BiasShift of(Replica replica, Parameters model, int batchSize) {
    return bias.shift(solver(replica, model, batchSize).solve().shift());
  }

  /** Returns the classes that have too few examples to be lowered to their shares. */
  public List<Integer> sparedClasses(Replica replica, Parameters model, int batchSize) {
    return solver(replica, model, batchSize).solve().bounded();
  }

  /**
   * Returns the class whose recall on the site's examples the fit lowers most, if it lowers any.
   */
  public Optional<RecallCost> greatestCost(Replica replica, Parameters model, int batchSize) {
    return solver(replica, model, batchSize).greatestCost();
  }

  private BiasSolver solver(Replica replica, Parameters model, int batchSize) {
    int classes = weights.length;
    List<float[]> odds = new ArrayList<>();
    IntStream.Builder labels = IntStream.builder();
    replica.evaluate(
        model,
        sample,
        batchSize,
        (batch, outputs) -> {
          for (int i = 0; i < batch.size(); i++) {
            float[] row = Arrays.copyOfRange(outputs, i * classes, (i + 1) * classes);
            double max = Floats.max(row);
            if (Double.isFinite(max)) {
              for (int k = 0; k < classes; k++) {
                row[k] = (float) StrictMath.exp(Math.max(MIN_LOGIT, row[k] - max));
              }
              odds.add(row);
              labels.add((int) batch.targets()[i]);
            }
          }
        });
    return new BiasSolver(odds, labels.build().toArray(), weights, counts);
  }
}
