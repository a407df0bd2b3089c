package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.codec.RandK;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.codec.TopK;
import dev.garrison.core.Seed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SparseSenderTest {
  private static final Seed SEED = new Seed(3);

  private static float[] arrived(
      SparseSender sender, SparseCodec codec, long step, float... vector) {
    float[] sent = new float[codec.length(vector.length)];
    sender.send(codec, step, vector, sent);
    codec.scatter(SparseCodec.ofStep(SEED, step), sent, vector);
    return vector;
  }

  @Test
  void topKSendsLaterWhatItLeftOut() {
    SparseSender sender = new SparseSender(SEED);
    TopK codec = new TopK(0.25);
    assertArrayEquals(new float[] {0, -3, 0, 0}, arrived(sender, codec, 0, 1, -3, 3, 2));
    SparseSender resumed = new SparseSender(SEED);
    resumed.restore(sender.state());
    arrived(sender, codec, 1, 9, 9, 9, 9);
    arrived(resumed, codec, 1, Float.NaN, 0, 0, 0);
    assertArrayEquals(new float[] {0, 0, 6, 0}, arrived(resumed, codec, 2, 1, -3, 3, 2));
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 1, 4, Integer.MAX_VALUE})
  void anIndexOutOfOrderOrRangeSpoilsTheRow(int second) {
    float[] row = new float[4];
    new TopK(0.5)
        .scatter(
            SEED, new float[] {Float.intBitsToFloat(1), 7, Float.intBitsToFloat(second), 7}, row);
    assertFalse(Vectors.allFinite(row));
  }

  @Test
  void randKIsUnbiased() {
    RandK codec = new RandK(0.25);
    float[] mean = new float[4];
    for (int step = 0; step < 10_000; step++) {
      Vectors.axpy(
          codec.scale(4) / 10_000, arrived(new SparseSender(SEED), codec, step, 1, -1, 1, 1), mean);
    }
    // Four standard errors
    assertArrayEquals(new float[] {1, -1, 1, 1}, mean, 0.07f);
  }
}
