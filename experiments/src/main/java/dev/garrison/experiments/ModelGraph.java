package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import dev.garrison.core.ArrayLength;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.experiments.traits.WrappedModel;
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
  final Graph graph = Graphs.empty();
  final Model model;
  final double l1;
  final double l2;
  final int dimension;
  final Placeholder<TFloat32> parameters;
  final Placeholder<TFloat32> inputs;
  final Placeholder<TFloat32> targets;

  /** Added to the logits in training, shape [classes]; null if the graph has no such input. */
  final Placeholder<TFloat32> offsets;

  /** Scalar that decides what is drawn for {@link #gradient}; null if nothing is. */
  private final Placeholder<TInt64> seed;

  /** Running averages that evaluations use, shape [s]; null if there are none. */
  final Placeholder<TFloat32> state;

  /** Their number s. */
  final int stateSize;

  /** The same statistics of the training batch at hand, shape [s]; null if there are none. */
  private final Output<?> statistics;

  /** Mean loss of the batch with regularization, a scalar. */
  private final Output<?> loss;

  /** Gradient of {@link #loss}, as vectors of d values in all. */
  final ImmutableList<Output<?>> gradient;

  /** Sum of the losses of the batch without regularization, a scalar. */
  final Output<?> lossSum;

  /** Number of targets whose largest output is the right class; null for a regression. */
  final Output<?> correct;

  /** The model's outputs for the batch as they are; null if it has none. */
  final Output<?> outputs;

  /**
   * What {@link #predictions(Ops, DataShape, Operand)} gives for the batch; null without outputs.
   */
  final Output<?> predictions;

  /** Values that an evaluation computes for each example. */
  final long forwardValues;

  /** Values that a gradient computes for each example, those of an evaluation included. */
  final long values;

  /** The training loss and its gradient, without the run's regularization. */
  final ModelWithGradient.Slope unregularized;

  final List<Operand<TFloat32>> weightTensors;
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
    ModelWithGradient.Slope penalty = regularized(tf);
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
    for (GraphOperation operation : ImmutableList.copyOf(graph.operations())) {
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

  /** Shape of a batch of inputs, of any size. */
  static Shape inputShape(DataShape data) {
    return Shape.of(Longs.toArray(data.input())).prepend(Shape.UNKNOWN_SIZE);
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

  /** Returns what messages call the model. */
  String name() {
    return "model " + WrappedModel.originOf(model).getName();
  }

  /** Returns whether a model that computes its own loss has also added terms to its pass. */
  boolean ignoresLossTerms() {
    return ignoresLossTerms;
  }

  /** Whether a gradient depends on a seed. */
  boolean draws() {
    return seed != null;
  }

  boolean isRegularized() {
    return l1 != 0 || l2 != 0;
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

  private static Operand<TInt32> correct(
      Ops tf,
      DataShape data,
      Operand<TFloat32> outputs,
      Operand<TFloat32> losses,
      Operand<TFloat32> targets) {
    Operand<TInt32> largest = tf.math.argMax(rows(tf, data, outputs), tf.constant(1), TInt32.class);
    // The position of the largest is 0 when outputs are NaN: that is no right answer for class 0.
    Operand<TBool> hits =
        tf.math.logicalAnd(
            tf.math.equal(largest, tf.dtypes.cast(targets, TInt32.class)),
            tf.math.isFinite(losses));
    return tf.reduceSum(tf.dtypes.cast(hits, TInt32.class), tf.constant(0));
  }

  private ModelWithGradient.Slope regularized(Ops tf) {
    Operand<TFloat32> w = parameters;
    Operand<TFloat32> total = unregularized.loss();
    Operand<TFloat32> slope = unregularized.gradient();
    if ((float) l1 != 0) {
      Operand<TFloat32> scale = tf.constant((float) l1);
      total = tf.math.add(total, tf.math.mul(scale, sum(tf, tf.math.abs(w))));
      slope = tf.math.add(slope, tf.math.mul(scale, tf.math.sign(w)));
    }
    if ((float) l2 != 0) {
      // Written out, since the derivative of a square root at 0 would be 0 · ∞ = NaN.
      Operand<TFloat32> norm = tf.math.sqrt(sum(tf, tf.math.square(w)));
      Operand<TFloat32> scale = tf.constant((float) l2);
      total = tf.math.add(total, tf.math.mul(scale, norm));
      slope = tf.math.add(slope, tf.math.mul(w, tf.math.divNoNan(scale, norm)));
    }
    return new ModelWithGradient.Slope(total, slope);
  }

  private static ReduceSum<TFloat32> sum(Ops tf, Operand<TFloat32> vector) {
    return tf.reduceSum(vector, tf.constant(0));
  }
}
