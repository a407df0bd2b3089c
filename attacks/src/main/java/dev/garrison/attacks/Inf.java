package dev.garrison.attacks;

import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * Sends +∞ in every coordinate, which a plain average passes on to the model.
 *
 * <p>Shapes: b forged rows of length d. Formula: {@code +∞}. The honest rows are not read. One call
 * at a time. Cost: O(bd).
 */
@Plugin(name = "inf", aliases = "infinity", summary = "all coordinates +infinity")
public final class Inf extends ConstantAttack {

  @Override
  void fill(float[] row) {
    Arrays.fill(row, Float.POSITIVE_INFINITY);
  }
}
