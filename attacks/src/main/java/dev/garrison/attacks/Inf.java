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
public final class Inf implements ColludingAttack {

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    for (float[] row : forged) {
      Arrays.fill(row, Float.POSITIVE_INFINITY);
    }
  }
}
