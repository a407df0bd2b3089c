package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.common.primitives.Floats;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.codec.TopK;
import dev.garrison.core.Seed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NonFiniteWorkerStateTest {
  @Test
  void momentumFollowsTheVectorsThatPythonSharesWithIt() throws IOException {
    WorkerMomentum momentum = new WorkerMomentum(0, 2);
    for (String line :
        Resources.readLines(Resources.getResource("worker-momentum.txt"), StandardCharsets.UTF_8)) {
      if (line.startsWith("beta ")) {
        momentum = new WorkerMomentum(Float.parseFloat(line.substring(5)), 2);
      } else if (!line.startsWith("#")) {
        List<String> step = Splitter.on(" | ").splitToList(line);
        float[] row = floats(step.get(0));
        momentum.apply(row);
        assertArrayEquals(floats(step.get(1)), row, line);
        assertArrayEquals(floats(step.get(2)), momentum.handOver(), line);
      }
    }
  }

  @Test
  void aStoredMomentumThatIsNotFiniteBeginsAgain() {
    WorkerMomentum momentum = new WorkerMomentum(0.5f, 2);
    momentum.restore(floats("NaN 1"));
    float[] row = {2, 4};
    momentum.apply(row);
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
}
