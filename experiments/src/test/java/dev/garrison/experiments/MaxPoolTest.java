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
    try (ModelGraph model = new ModelGraph(new Cnn(2, 3, 4), data, 0, 0)) {
      assertEquals(
          Set.of("MaxPool", "MaxPoolGrad"),
          Streams.stream(model.graph().operations())
              .map(GraphOperation::type)
              .filter(type -> type.contains("Pool"))
              .collect(Collectors.toSet()));
    }
  }
}
