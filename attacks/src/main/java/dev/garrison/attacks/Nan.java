package dev.garrison.attacks;

import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * Sends NaN in every coordinate, which a plain average passes on to the model.
 *
 * <p>Shapes: b forged rows of length d. Formula: {@code NaN}. The honest rows are not read. One
 * call at a time. Cost: O(bd).
 */
@Plugin(name = "nan", summary = "all coordinates NaN")
public final class Nan extends ConstantAttack {

  @Override
  void fill(float[] row) {
    Arrays.fill(row, Float.NaN);
  }
}
