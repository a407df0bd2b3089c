package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** PyTorch 1.13 printed the expected numbers. */
class TorchRandomTest {
  @Test
  void drawsWhatRandDraws() {
    TorchRandom random = new TorchRandom(0);
    assertEquals(0.49625658988952637, random.uniform());
    assertEquals(0.7682217955589294, random.uniform());
  }

  @Test
  void shufflesAsRandpermDoes() {
    assertArrayEquals(
        new int[] {4, 1, 7, 5, 3, 9, 0, 8, 6, 2},
        new TorchRandom(0).shuffled(IntStream.range(0, 10).toArray()));
  }

  /** The two libraries may round a sine differently. */
  @Test
  void drawsWhatRandnDrawsForLongAndShortTensors() {
    TorchRandom random = new TorchRandom(100);
    double[] many = random.normals(20);
    assertArrayEquals(
        new double[] {
          2.089737524973497, -0.43629558146900244, -0.5251755926480073, -1.0153843091657442
        },
        new double[] {many[0], many[3], many[4], many[19]},
        1e-14);
    assertArrayEquals(
        new double[] {1.512321327647731, -0.7596787739406043, 0.613862322013983},
        random.normals(3),
        1e-14);
  }
}
