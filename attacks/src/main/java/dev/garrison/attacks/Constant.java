package dev.garrison.attacks;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * Sends the same value in every coordinate.
 *
 * <p>Shapes: b forged rows of length d. Formula: {@code value}. The honest rows are not read. One
 * call at a time. Cost: O(bd).
 *
 * <p>Paper: the constant attack of Rajput et al. 2019, "DETOX".
 */
@Plugin(
    name = "constant",
    summary = "one value in every coordinate",
    paper =
        "Rajput et al. 2019, DETOX: A Redundancy-based Framework for Faster and More Robust"
            + " Gradient Aggregation")
public final class Constant extends ConstantAttack {
  private final float value;

  /**
   * @param value finite
   */
  public Constant(@Arg(name = "value", value = "-100", help = "every coordinate") float value) {
    this.value = value;
  }

  @Override
  void fill(float[] row) {
    Arrays.fill(row, value);
  }
}
