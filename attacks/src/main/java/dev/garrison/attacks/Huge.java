package dev.garrison.attacks;

import dev.garrison.core.Plugin;

/**
 * Sends finite values so large that sums, squares and distances in float overflow.
 *
 * <p>Shapes: b forged rows of length d. Formula: {@code +3.4e38} at even coordinates, {@code
 * −3.4e38} at odd ones. The honest rows are not read. One call at a time. Cost: O(bd).
 */
@Plugin(name = "huge", summary = "coordinates alternating between 3.4e38 and -3.4e38")
public final class Huge extends ConstantAttack {
  private static final float VALUE = 3.4e38f;

  @Override
  void fill(float[] row) {
    for (int j = 0; j < row.length; j++) {
      row[j] = (j & 1) == 0 ? VALUE : -VALUE;
    }
  }
}
