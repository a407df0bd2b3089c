package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.ArrayLength;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.experiments.traits.WrappedModel;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.TInt64;

/**
 * A model as a TensorFlow graph: a function of one flat parameter vector and a batch. Built once,
 * then read by any thread.
 */
final class ModelGraph implements AutoCloseable {
  private final Graph graph = Graphs.empty();
  private final Model model;
  private final double l1;
  private final double l2;
  private final int dimension;
  private final Placeholder<TFloat32> parameters;
  private final Placeholder<TFloat32> inputs;
  private final Placeholder<TFloat32> targets;

  /** Added to the logits in training, shape [classes]; null if the graph has no such input. */
  private final Placeholder<TFloat32> offsets;

  /** Scalar that decides what is drawn for {@link #gradient}; null if nothing is. */
  private final Placeholder<TInt64> seed;

  private final Placeholder<TFloat32> state;
  private final int stateSize;

  /** The same statistics of the training batch at hand, shape [s]; null if there are none. */
  private final Output<?> statistics;

  /** Mean loss of the batch with regularization, a scalar. */
  private final Output<?> loss;

  private final ImmutableList<Output<?>> gradient;
  private final Output<?> lossSum;
  private final Output<?> correct;
  private final Output<?> outputs;
  private final Output<?> predictions;
  private final long forwardValues;
  private final long values;
  private final ModelWithGradient.Slope unregularized;
  private final List<Operand<TFloat32>> weightTensors;
  private boolean ignoresLossTerms;

  ModelGraph(Model model, DataShape data, double l1, double l2) {
    this(model, data, l1, l2, false);
  }

  ModelGraph(Model model, DataShape data, double l1, double l2, boolean withOffsets) {
    this.model = model;
    this.l1 = l1;
    this.l2 = l2;
    Ops tf = Ops.create(graph);
    ImmutableList<Weight> weights = model.weights(data);
    dimension =
        ArrayLength.of(
            () -> "model: it has too many parameters; take a smaller one",
            weights.stream().mapToLong(Weight::size).sum());
    parameters = placeholder(tf, "parameters", Shape.of(dimension));
    inputs = placeholder(tf, "inputs", inputShape(data));
    targets = placeholder(tf, "targets", Shape.of(Shape.UNKNOWN_SIZE));

    offsets = withOffsets ? placeholder(tf, "logit_offsets", Shape.of(data.classes())) : null;
    ImmutableList<Weight> averages = model.state(data);
    stateSize = averages.stream().mapToInt(Weight::size).reduce(0, Math::addExact);
    state = stateSize == 0 ? null : placeholder(tf, "state", Shape.of(stateSize));

    WeightSlices slices = new WeightSlices(tf, parameters, weights);
    List<Operand<TFloat32>> pieces = slices.weights();
    Supplier<Pass> evaluations =
        () ->
            Pass.evaluation(
                tf,
                pieces,
                stateSize == 0 ? List.of() : new WeightSlices(tf, state, averages).weights());
    Operand<TFloat32> mean;
    Operand<TFloat32> slope;
    if (model instanceof ModelWithGradient own) {
      JointEvaluation joint = own.jointEvaluation(evaluations, data, inputs, targets);
      ModelWithGradient.Sums sums = joint.sums;
      lossSum = sums.loss().asOutput();
      correct = data.isClassification() ? sums.correct().asOutput() : null;
      outputs = joint.outputs.map(Operand::asOutput).orElse(null);
      predictions = joint.outputs.map(all -> predictions(tf, data, all).asOutput()).orElse(null);
      forwardValues = valuesPerExample();
      seed = seed(tf);
      Pass training = Pass.training(tf, pieces, seed);
      ModelWithGradient.Slope both = own.slope(training, data, inputs, targets);
      mean = both.loss();
      slope = both.gradient();
      ignoresLossTerms = !training.penalties().isEmpty() || !training.auxiliaries().isEmpty();
      statistics = statistics(tf, training);
    } else {
      Pass evaluation = evaluations.get();
      Objective objective = model.objective(data);
      Objective evaluated = objective.inEvaluations();
      Operand<TFloat32> answers = model.outputs(evaluation, data, inputs);
      Operand<TFloat32> each = targetLosses(tf, data, answers, targets, evaluated);
      Operand<TFloat32> losses = perExample(tf, data, each);
      outputs = answers.asOutput();
      predictions = predictions(tf, data, answers).asOutput();
      lossSum = tf.reduceSum(losses, tf.constant(0)).asOutput();
      correct =
          data.isClassification() ? correct(tf, data, answers, each, targets).asOutput() : null;

      forwardValues = valuesPerExample();
      if (evaluation.wasAsked()) {
        seed = seed(tf);
        Pass training = Pass.training(tf, pieces, seed);
        mean = mean(tf, data, model.outputs(training, data, inputs), targets, objective);
        for (Pass.Auxiliary more : training.auxiliaries()) {
          Operand<TFloat32> own = mean(tf, data, more.outputs(), targets, objective);
          mean = tf.math.add(mean, tf.math.mul(tf.constant(more.share()), own));
        }
        for (Operand<TFloat32> more : training.penalties()) {
          mean = tf.math.add(mean, more);
        }
        statistics = statistics(tf, training);
      } else {
        seed = null;
        mean =
            objective == evaluated && !withOffsets
                ? tf.math.mean(losses, tf.constant(0))
                : mean(tf, data, answers, targets, objective);
        statistics = null;
      }
      try {
        slope = slices.gradient(mean);
      } catch (UserException e) {
        graph.close();
        throw new UserException(name() + ": " + e.getMessage(), e);
      }
    }
    unregularized = new ModelWithGradient.Slope(mean, slope);
    weightTensors = pieces;
    Penalty penalty = penalty(tf, parameters, (float) l1, (float) l2, mean, slope);
    loss = penalty.loss().asOutput();
    values = valuesPerExample();
    gradient = GradientParts.of(tf, penalty.gradient());
  }

  static Placeholder<TInt64> seed(Ops tf) {
    return tf.withName("seed").placeholder(TInt64.class, Placeholder.shape(Shape.of()));
  }

  private Operand<TFloat32> mean(
      Ops tf,
      DataShape data,
      Operand<TFloat32> outputs,
      Operand<TFloat32> targets,
      Objective objective) {
    Operand<TFloat32> shifted = offsets == null ? outputs : tf.math.add(outputs, offsets);
    return tf.math.mean(
        perExample(tf, data, targetLosses(tf, data, shifted, targets, objective)), tf.constant(0));
  }

  /** What the running averages are averages of, as one vector; null if there are none. */
  private Output<?> statistics(Ops tf, Pass training) {
    List<Operand<TFloat32>> all = training.statistics();
    if (all.isEmpty()) {
      return null;
    }
    return (all.size() == 1 ? all.get(0) : tf.concat(all, tf.constant(0))).asOutput();
  }

  /** Sizes of all outputs that there is one of for each example, where they are known. */
  private long valuesPerExample() {
    long sum = 0;
    for (Iterator<GraphOperation> all = graph.operations(); all.hasNext(); ) {
      GraphOperation operation = all.next();
      for (int i = 0; i < operation.numOutputs(); i++) {
        Shape shape = operation.output(i).shape();
        if (shape.numDimensions() > 0 && shape.get(0) == Shape.UNKNOWN_SIZE) {
          long rest = shape.tail().size();
          sum += Math.max(0, rest);
        }
      }
    }
    return sum;
  }

  /** Values that an evaluation computes for each example. */
  long forwardValues() {
    return forwardValues;
  }

  /** Values that a gradient computes for each example, those of an evaluation included. */
  long values() {
    return values;
  }

  /** A loss and its gradient. */
  private record Penalty(Operand<TFloat32> loss, Operand<TFloat32> gradient) {}

  /** Shape of a batch of inputs, of any size. */
  static Shape inputShape(DataShape data) {
    long[] sizes = new long[data.input().size() + 1];
    sizes[0] = Shape.UNKNOWN_SIZE;
    for (int i = 1; i < sizes.length; i++) {
      sizes[i] = data.input().get(i - 1);
    }
    return Shape.of(sizes);
  }

  /** What a gradient is computed from: parameters, inputs, targets, any offsets, and any seed. */
  List<Operand<?>> feeds() {
    return Stream.<Operand<?>>of(parameters, inputs, targets, offsets, seed)
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * The {@link #loss}, then the {@link #gradient} and any {@link #statistics} if they are wanted.
   */
  List<Operand<?>> fetches(boolean withGradient, boolean withStatistics) {
    ImmutableList.Builder<Operand<?>> all = ImmutableList.<Operand<?>>builder().add(loss);
    if (withGradient) {
      all.addAll(gradient);
    }
    if (withStatistics && statistics != null) {
      all.add(statistics);
    }
    return all.build();
  }

  /** Returns the class that defines the model's layers. */
  Class<?> origin() {
    return model instanceof WrappedModel wrapped ? wrapped.origin() : model.getClass();
  }

  /** Returns what messages call the model. */
  String name() {
    return "model " + origin().getName();
  }

  /** Returns the training loss and its gradient, without the run's regularization. */
  ModelWithGradient.Slope unregularized() {
    return unregularized;
  }

  List<Operand<TFloat32>> weightTensors() {
    return weightTensors;
  }

  /** Returns whether a model that computes its own loss has also added terms to its pass. */
  boolean ignoresLossTerms() {
    return ignoresLossTerms;
  }

  Model model() {
    return model;
  }

  double l1() {
    return l1;
  }

  double l2() {
    return l2;
  }

  /** Whether a gradient depends on a seed. */
  boolean draws() {
    return seed != null;
  }

  boolean hasOffsets() {
    return offsets != null;
  }

  boolean isRegularized() {
    return l1 != 0 || l2 != 0;
  }

  Graph graph() {
    return graph;
  }

  int dimension() {
    return dimension;
  }

  Operand<TFloat32> parameters() {
    return parameters;
  }

  Operand<TFloat32> inputs() {
    return inputs;
  }

  Operand<TFloat32> targets() {
    return targets;
  }

  /** Running averages that evaluations use, shape [s]; null if there are none. */
  Operand<TFloat32> state() {
    return state;
  }

  /** Their number s. */
  int stateSize() {
    return stateSize;
  }

  /** Gradient of {@link #loss}, as vectors of d values in all. */
  ImmutableList<Output<?>> gradient() {
    return gradient;
  }

  /** Sum of the losses of the batch without regularization, a scalar. */
  Output<?> lossSum() {
    return lossSum;
  }

  /** Number of targets whose largest output is the right class; null for a regression. */
  Output<?> correct() {
    return correct;
  }

  /** The model's outputs for the batch as they are; null if it has none. */
  Output<?> outputs() {
    return outputs;
  }

  /**
   * What {@link #predictions(Ops, DataShape, Operand)} gives for the batch; null without outputs.
   */
  Output<?> predictions() {
    return predictions;
  }

  /** Probabilities of the classes, or the outputs themselves for a regression. */
  static Operand<TFloat32> predictions(Ops tf, DataShape data, Operand<TFloat32> outputs) {
    return data.isClassification() ? tf.nn.softmax(outputs) : outputs;
  }

  @Override
  public void close() {
    graph.close();
  }

  static Placeholder<TFloat32> placeholder(Ops tf, String name, Shape shape) {
    return tf.withName(name).placeholder(TFloat32.class, Placeholder.shape(shape));
  }

  /** One loss per target. */
  static Operand<TFloat32> targetLosses(
      Ops tf,
      DataShape data,
      Operand<TFloat32> outputs,
      Operand<TFloat32> targets,
      Objective objective) {
    Operand<TFloat32> rows =
        data.isClassification() ? rows(tf, data, outputs) : tf.reshape(outputs, tf.array(-1));
    return objective.losses(tf, data.classes(), rows, targets);
  }

  /** One loss per example, the mean over its targets. */
  static Operand<TFloat32> perExample(Ops tf, DataShape data, Operand<TFloat32> losses) {
    return data.targets() == 1
        ? losses
        : tf.math.mean(tf.reshape(losses, tf.array(-1, data.targets())), tf.constant(1));
  }

  /** The logits, one row for each target. */
  private static Operand<TFloat32> rows(Ops tf, DataShape data, Operand<TFloat32> outputs) {
    return data.targets() == 1 ? outputs : tf.reshape(outputs, tf.array(-1, data.classes()));
  }

  private static Operand<TInt32> classes(Ops tf, Operand<TFloat32> targets) {
    return tf.dtypes.cast(targets, TInt32.class);
  }

  private static Operand<TInt32> correct(
      Ops tf,
      DataShape data,
      Operand<TFloat32> outputs,
      Operand<TFloat32> losses,
      Operand<TFloat32> targets) {
    Operand<TInt32> largest = tf.math.argMax(rows(tf, data, outputs), tf.constant(1), TInt32.class);
    // The position of the largest is 0 when outputs are NaN: that is no right answer for class 0.
    Operand<TBool> hits =
        tf.math.logicalAnd(tf.math.equal(largest, classes(tf, targets)), tf.math.isFinite(losses));
    return tf.reduceSum(tf.dtypes.cast(hits, TInt32.class), tf.constant(0));
  }

  private static Penalty penalty(
      Ops tf,
      Operand<TFloat32> w,
      float l1,
      float l2,
      Operand<TFloat32> loss,
      Operand<TFloat32> gradient) {
    Operand<TFloat32> total = loss;
    Operand<TFloat32> slope = gradient;
    if (l1 != 0) {
      Operand<TFloat32> scale = tf.constant(l1);
      total = tf.math.add(total, tf.math.mul(scale, sum(tf, tf.math.abs(w))));
      slope = tf.math.add(slope, tf.math.mul(scale, tf.math.sign(w)));
    }
    if (l2 != 0) {
      // Written out, since the derivative of a square root at 0 would be 0 · ∞ = NaN.
      Operand<TFloat32> norm = tf.math.sqrt(sum(tf, tf.math.square(w)));
      Operand<TFloat32> scale = tf.constant(l2);
      total = tf.math.add(total, tf.math.mul(scale, norm));
      slope = tf.math.add(slope, tf.math.mul(w, tf.math.divNoNan(scale, norm)));
    }
    return new Penalty(total, slope);
  }

  private static ReduceSum<TFloat32> sum(Ops tf, Operand<TFloat32> vector) {
    return tf.reduceSum(vector, tf.constant(0));
  }
}
