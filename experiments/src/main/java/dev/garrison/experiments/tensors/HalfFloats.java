package dev.garrison.experiments.tensors;

/** The two floats of 16 bits. Rounding goes to the nearest value, and ties go to the even one. */
final class HalfFloats {
  static final float LARGEST_FLOAT16 = 65_504;
  static final float LARGEST_BFLOAT16 = 0x1.fep127f;

  private HalfFloats() {}

  static float fromBfloat16(short bits) {
    return Float.intBitsToFloat(bits << 16);
  }

  static short toBfloat16(float value) {
    int bits = Float.floatToIntBits(value);
    return (short) ((bits + 0x7fff + ((bits >>> 16) & 1)) >>> 16);
  }
}
