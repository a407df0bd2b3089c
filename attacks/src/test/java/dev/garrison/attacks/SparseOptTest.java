package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class SparseOptTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "sparse-opt";
  }

  @Test
  void usesTheRoomThatTheMaskLeaves() {
    // σ = (1, 4), so z² = (17 − 4) / 1
    assertArrayEquals(
        new float[] {-3.605551f, -2},
        Views.forged(
            AttackPlugins.create("sparse-opt,scale:0.5"), new float[][] {{1, 4}, {-1, -4}}),
        2e-6f);
  }

  @Test
  void isAsCentralAsTheMostCentralHonestRow() {
    for (long seed = 0; seed < 10; seed++) {
      float[][] honest = Defences.honest(seed, 9, 300);
      ToDoubleFunction<float[]> sum =
          row ->
              Arrays.stream(honest).mapToDouble(other -> Vectors.squaredDistance(row, other)).sum();
      assertEquals(
          1,
          sum.applyAsDouble(Views.forged(attack(), honest))
              / Arrays.stream(honest).mapToDouble(sum).min().orElseThrow(),
          1e-5,
          "seed " + seed);
    }
  }
}
