package dev.garrison.cluster;

/** Stands for a loss that a site keeps to itself: a NaN that no divergence produces. */
public final class WithheldLoss {
  /** As a training loss. */
  public static final float FLOAT = Float.intBitsToFloat(0x7fc0_1055);

  /** As a test loss. */
  public static final double DOUBLE = Double.longBitsToDouble(0x7ff8_0000_0000_1055L);

  private WithheldLoss() {}

  /** Whether a training loss is withheld. */
  public static boolean is(float loss) {
    return Float.floatToRawIntBits(loss) == Float.floatToRawIntBits(FLOAT);
  }

  /** Whether a test loss is withheld. */
  public static boolean is(double loss) {
    return Double.doubleToRawLongBits(loss) == Double.doubleToRawLongBits(DOUBLE);
  }
}
