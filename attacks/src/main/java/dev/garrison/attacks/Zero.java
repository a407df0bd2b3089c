package dev.garrison.attacks;

import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * Sends the zero vector: no help, and no distance that would give it away.
 *
 * <p>Shapes: b forged rows of length d. Formula: {@code 0}. The honest rows are not read. One call
 * at a time. Cost: O(bd).
 */
@Plugin(name = "zero", summary = "all coordinates 0")
public final class Zero extends ConstantAttack {

  @Override
  void fill(float[] row) {
    Arrays.fill(row, 0);
  }
}
