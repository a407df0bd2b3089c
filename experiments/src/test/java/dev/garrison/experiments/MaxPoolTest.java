package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.models.Cnn;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.tensorflow.GraphOperation;

class MaxPoolTest {
  /** MaxPoolV2 gives the same numbers, but more slowly. */
  @Test
  void graphsHaveTheOperationsThatOneDnnComputes() {
    DataShape data = new DataShape(ImmutableList.of(28, 28, 1), 10);
    try (ModelGraph model = new ModelGraph(new Cnn(2, 3, 4, Cnn.Init.HE), data, 0, 0)) {
      assertEquals(
          Set.of("MaxPool", "MaxPoolGrad"),
          Streams.stream(model.graph.operations())
              .map(GraphOperation::type)
              .filter(type -> type.contains("Pool"))
              .collect(Collectors.toSet()));
    }
  }

  /** The numbers are the same in the other order, which rectifies four times as many. */
  @Test
  void imagesArePooledBeforeTheyAreRectified() {
    DataShape data = new DataShape(ImmutableList.of(28, 28, 1), 10);
    try (ModelGraph model = new ModelGraph(new Cnn(2, 3, 4, Cnn.Init.HE), data, 0, 0)) {
      assertEquals(
          Set.of("MaxPool"),
          Streams.stream(model.graph.operations())
              .filter(operation -> operation.type().equals("Relu"))
              .map(relu -> relu.input(0))
              .filter(input -> input.shape().numDimensions() == 4)
              .map(input -> input.op().type())
              .collect(Collectors.toSet()));
    }
  }
}
