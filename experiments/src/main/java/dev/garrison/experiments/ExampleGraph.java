package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.core.DataShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;

/**
 * The part of a graph that gives each example's own loss and gradient, in one pass over a batch.
 *
 * @param feeds the parameters, inputs, targets and seed
 * @param gradients one for each weight
 * @param values how many it holds per example beyond a plain gradient's; 0 without convolutions
 */
record ExampleGraph(
    List<Operand<?>> feeds,
    Operand<TFloat32> losses,
    List<ExampleGradients> gradients,
    long values) {

  /**
   * Adds it to a graph of placeholders; empty if the model needs one call per example, as with tied
   * weights or decay of its own.
   */
  static Optional<ExampleGraph> of(Graph graph, Ops tf, Model model, DataShape data) {
    if (!ExampleIndependence.hasBundledParts(model, data)) {
      return Optional.empty();
    }
    long dimension = model.weights(data).stream().mapToLong(Weight::size).sum();
    Operand<TFloat32> parameters = ModelGraph.placeholder(tf, "parameters", Shape.of(dimension));
    Operand<TFloat32> inputs = ModelGraph.placeholder(tf, "inputs", ModelGraph.inputShape(data));
    Operand<TFloat32> targets = ModelGraph.placeholder(tf, "targets", Shape.of(Shape.UNKNOWN_SIZE));
    Operand<TInt64> seed = ModelGraph.seed(tf);
    List<Operand<TFloat32>> weights =
        new WeightSlices(tf, parameters, model.weights(data)).weights();
    Pass pass = Pass.training(tf, weights, seed);
    Operand<TFloat32> outputs = model.outputs(pass, data, inputs);
    List<GraphOperation> uses =
        weights.stream().flatMap(weight -> onlyUse(weight).stream()).toList();
    if (uses.size() < weights.size()
        || !pass.auxiliaries().isEmpty()
        || !pass.penalties().isEmpty()
        || !ExampleIndependence.holds(graph)) {
      return Optional.empty();
    }
    Operand<TFloat32> losses =
        ModelGraph.perExample(
            tf, data, ModelGraph.targetLosses(tf, data, outputs, targets, model.objective(data)));
    List<Output<?>> slopes =
        tf.gradients(
                tf.reduceSum(losses, tf.constant(0)),
                uses.stream().<Operand<?>>map(use -> use.output(0)).toList())
            .dy();
    List<ExampleGradients> gradients = new ArrayList<>();
    for (int k = 0; k < uses.size(); k++) {
      gradients.add(ExampleGradients.of(tf, uses.get(k), slopes.get(k).expect(TFloat32.class)));
    }
    return Optional.of(
        new ExampleGraph(
            ImmutableList.of(parameters, inputs, targets, seed),
            losses,
            gradients,
            uses.stream().mapToLong(ExampleGradients::values).sum()));
  }

  private static Optional<GraphOperation> onlyUse(Operand<TFloat32> weight) {
    Set<GraphOperation> uses = ((GraphOperation) weight.op()).consumers();
    return uses.size() == 1
        ? Optional.of(Iterables.getOnlyElement(uses))
            .filter(use -> ExampleGradients.knows(use, weight))
        : Optional.empty();
  }
}
