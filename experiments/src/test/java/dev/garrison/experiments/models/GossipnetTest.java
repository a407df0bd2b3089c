package dev.garrison.experiments.models;

import static dev.garrison.experiments.models.Oracle.conv;
import static dev.garrison.experiments.models.Oracle.dense;
import static dev.garrison.experiments.models.Oracle.maxPool;
import static dev.garrison.experiments.models.Oracle.relu;
import static dev.garrison.experiments.models.Oracle.times;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class GossipnetTest extends ModelContract {
  private static final int MASKS = 7;

  GossipnetTest() {
    super(() -> new Gossipnet(OptionalInt.of(MASKS), OptionalInt.empty()), IMAGES, 1_199_882);
  }

  @Test
  void twoSourcesOfMasksAreRefused() {
    assertThrows(
        IllegalArgumentException.class, () -> new Gossipnet(OptionalInt.of(1), OptionalInt.of(0)));
  }

  @Override
  DataShape smallData() {
    return new DataShape(ImmutableList.of(12, 12, 1), 10);
  }

  @Override
  Oracle.Net net() {
    return (x, w) -> net(DropoutMasks.none(64), DropoutMasks.none(128)).outputs(0, x, w);
  }

  /** The step's seed plays no part. */
  @Override
  Oracle.BatchNet trainingNet(Seed seed, int batch) {
    return net(
        DropoutMasks.of(new Seed(MASKS), 4, 0.25f, batch, 1, 1, 64),
        DropoutMasks.of(new Seed(MASKS), 7, 0.5f, batch, 128));
  }

  private static Oracle.BatchNet net(double[][] channels, double[][] units) {
    return (example, x, w) -> {
      double[] pooled = maxPool(conv(relu(conv(x, 12, 3, w[0], w[1])), 10, 3, w[2], w[3]), 8);
      Arrays.setAll(pooled, k -> pooled[k] * channels[example][k % 64]);
      return dense(times(relu(dense(pooled, w[4], w[5])), units[example]), w[6], w[7]);
    };
  }

  @Override
  void checkStart(String name, float[] values, int fanIn) {
    checkFanInUniform(name, values, fanIn);
  }
}
