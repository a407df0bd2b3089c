package dev.garrison.experiments.calibration;

import com.google.common.collect.Lists;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.imported.ImportedModel;
import dev.garrison.experiments.objectives.CrossEntropy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The place of the parameters that a classifier adds to its logits. A correction that is folded
 * into them leaves an ordinary model, which nodes, exports and PyTorch compute as usual. Immutable.
 *
 * @param size the number of classes, or 1 for a single logit that stands for two classes
 */
public record OutputBias(int start, int size) {
  /** The number of weights of a fitting size that are tried, from the last one backwards. */
  private static final int MAX_CANDIDATES = 32;

  /** The trial shift reveals an activation after the bias, but leaves a sigmoid invertible. */
  private static final double TRIAL_SHIFT = 4;

  /** The trial's batch has several examples, since some models squeeze a batch of one away. */
  private static final int BATCH_SIZE = 3;

  private static final double TOLERANCE = 0.02;

  /**
   * Finds the bias by shifting each candidate and watching the logits, since users' models name
   * their weights freely. The result depends only on the model. It is empty if there is no such
   * bias, or if the objective does not make the outputs log probabilities.
   */
  public static Optional<OutputBias> find(Experiment experiment, Replica replica) {
    Model model = experiment.model();
    DataShape shape = experiment.train().shape();
    if (!shape.isClassification()
        || shape.targets() != 1
        || ModelWithGradient.lacksOutputs(model)
        || !(model.objective(shape) instanceof CrossEntropy)) {
      return Optional.empty();
    }
    // Python's inputs are references to its own examples, so none can be invented
    Dataset example =
        model instanceof ComputedInPython
            ? experiment.test().subset(new int[BATCH_SIZE])
            : new ZeroExamples(shape);
    float[] values = replica.initialParameters(new Seed(0));
    for (int i = 0; i < values.length; i++) {
      // Move every weight, or a learnt scale after the bias would still be neutral
      values[i] = values[i] == 0 ? 0.02f : values[i] / 2;
    }
    double[] trial = new double[shape.classes()];
    Arrays.setAll(trial, k -> TRIAL_SHIFT * (1 - 2.0 * k / Math.max(1, trial.length - 1)));
    float[] before = logits(replica, values, example);
    return candidates(model, shape).stream()
        .limit(MAX_CANDIDATES)
        .filter(bias ->
            differBy(trial, before, logits(replica, bias.shift(trial).addedTo(values), example)))
        .findFirst();
  }

  /** Returns the change of the parameters that adds an amount to each class's logit. */
  public BiasShift shift(double[] logits) {
    double[] amounts = size < logits.length ? new double[] {logits[1] - logits[0]} : logits;
    return new BiasShift(
        Map.of(start, Arrays.stream(amounts).mapToObj(amount -> (float) amount).toList()));
  }

  private static List<OutputBias> candidates(Model model, DataShape shape) {
    List<OutputBias> candidates = new ArrayList<>();
    int start = 0;
    for (Weight weight : model.weights(shape)) {
      boolean fits =
          weight.size() == shape.classes() || (weight.size() == 1 && shape.classes() == 2);
      // A kernel on a single feature acts like a bias for an example in which that feature is 1
      if (fits && (weight.shape().size() <= 1 || !(model instanceof ComputedInPython))) {
        candidates.add(new OutputBias(start, weight.size()));
      }
      start += weight.size();
    }
    if (model instanceof ImportedModel && start > shape.classes()) {
      // A SavedModel has one flat vector, which usually ends or begins with the bias
      for (int size : shape.classes() == 2 ? List.of(1, 2) : List.of(shape.classes())) {
        candidates.add(new OutputBias(0, size));
        candidates.add(new OutputBias(start - size, size));
      }
    }
    return Lists.reverse(candidates);
  }

  private static float[] logits(Replica replica, float[] values, Dataset example) {
    float[] logits = new float[example.shape().classes()];
    try (Parameters model = replica.initialModel(values)) {
      replica.evaluate(
          model,
          example,
          BATCH_SIZE,
          (batch, outputs) -> System.arraycopy(outputs, 0, logits, 0, logits.length));
    }
    return logits;
  }

  /** Compares up to a constant, which the softmax ignores. Returns false for NaN. */
  private static boolean differBy(double[] shift, float[] before, float[] after) {
    double constant = after[0] - before[0] - shift[0];
    return IntStream.range(0, shift.length)
        .allMatch(k -> Math.abs(after[k] - before[k] - shift[k] - constant) < TOLERANCE);
  }

  private record ZeroExamples(DataShape shape) implements Dataset {
    @Override
    public int size() {
      return BATCH_SIZE;
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      Arrays.fill(batch.inputs(), slot * shape.features(), (slot + 1) * shape.features(), 0);
      batch.targets()[slot] = 0;
    }

    @Override
    public float target(int index) {
      return 0;
    }
  }
}
