package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.common.primitives.Floats;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.codec.TopK;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.update.Transforms;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.Seed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NonFiniteWorkerStateTest {
  @Test
  void momentumFollowsTheVectorsThatPythonSharesWithIt() throws IOException {
    Transforms momentum = momentum(0);
    for (String line :
        Resources.readLines(Resources.getResource("worker-momentum.txt"), StandardCharsets.UTF_8)) {
      if (line.startsWith("beta ")) {
        momentum = momentum(Float.parseFloat(line.substring(5)));
      } else if (!line.startsWith("#")) {
        List<String> step = Splitter.on(" | ").splitToList(line);
        float[] row = floats(step.get(0));
        momentum.apply(0, row);
        assertArrayEquals(floats(step.get(1)), row, line);
        assertArrayEquals(floats(step.get(2)), momentum.state().get("momentum"), line);
      }
    }
  }

  @Test
  void aStoredMomentumThatIsNotFiniteBeginsAgain() {
    Transforms momentum = momentum(0.5f);
    momentum.restore(Map.of("momentum", floats("NaN 1")));
    float[] row = {2, 4};
    momentum.apply(0, row);
    assertArrayEquals(floats("1 2"), row);
  }

  @ParameterizedTest
  @ValueSource(strings = {"NaN 1", "1 Infinity", "1 3e38"})
  void errorFeedbackKeepsItsEarlierRemainder(String hostile) {
    SparseCodec codec = new TopK(0.5);
    SparseSender sender = new SparseSender(new Seed(1));
    float[] sent = new float[codec.length(2)];
    sender.send(codec, 0, floats("3e38 2e38"), sent);
    sender.send(codec, 1, floats(hostile), sent);
    assertArrayEquals(floats("0 2e38"), sender.state().get("unsent"));
  }

  private static float[] floats(String text) {
    return Floats.toArray(Splitter.on(' ').splitToStream(text).map(Float::valueOf).toList());
  }

  private static Transforms momentum(float beta) {
    return new Transforms(
        UpdateSpec.of(0, beta, ChosenCodec.FLOAT32.spec()), Custody.SIMULATED, 0, 2, new Seed(0));
  }
}
