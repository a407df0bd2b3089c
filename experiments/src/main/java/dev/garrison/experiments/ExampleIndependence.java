package dev.garrison.experiments;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Streams;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.experiments.traits.Layered;
import dev.garrison.experiments.traits.WrappedModel;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.ndarray.Shape;

/**
 * Decides whether a model's result for one example depends on neither the rest of its batch nor its
 * place in it. Only then may examples be clipped in batches. Any thread.
 */
final class ExampleIndependence {
  /** Bundled layers use these within an example only. Anything else counts as mixing. */
  private static final ImmutableSet<String> WITHIN_AN_EXAMPLE =
      ImmutableSet.of(
          "Add",
          "AvgPool",
          "BiasAdd",
          "Cast",
          "ConcatV2",
          "Const",
          "Conv2D",
          "GreaterEqual",
          "LRN",
          "MatMul",
          "MaxPool",
          "Mul",
          "Pack",
          "PadV2",
          "Placeholder",
          "Relu",
          "Relu6",
          "Reshape",
          "Shape",
          "Slice");

  private ExampleIndependence() {}

  /** Whether all of a model's operations come from bundled layers and objectives. */
  static boolean hasBundledParts(Model model, DataShape data) {
    Class<?> origin = WrappedModel.originOf(model);
    return Layered.class.isAssignableFrom(origin)
        && !(model instanceof ModelWithGradient)
        && model
            .objective(data)
            .getClass()
            .getPackageName()
            .equals(Objective.class.getPackageName());
  }

  /** Whether it holds for a graph that has only the forward pass of bundled layers. */
  static boolean holds(Graph graph) {
    return Streams.stream(graph.operations())
        .allMatch(op ->
            switch (op.type()) {
              case "Mean" -> !isBatchStatistic(op);
              // A mask with a constant seed is a known function of the place in the batch
              case "StatelessRandomUniform" -> !op.input(1).op().type().equals("Const");
              default -> WITHIN_AN_EXAMPLE.contains(op.type());
            });
  }

  /** Whether a model evidently normalizes by the batch, with or without running averages. */
  static boolean hasBatchStatistics(ModelGraph model) {
    return model.stateSize > 0
        || Streams.stream(model.graph.operations()).anyMatch(ExampleIndependence::isBatchStatistic);
  }

  private static boolean isBatchStatistic(GraphOperation op) {
    return op.type().equals("Mean")
        && op.output(0).shape().numDimensions() > 0
        && op.input(0).shape().get(0) == Shape.UNKNOWN_SIZE
        && op.output(0).shape().get(0) != Shape.UNKNOWN_SIZE;
  }
}
