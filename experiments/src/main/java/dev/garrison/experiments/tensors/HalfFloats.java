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

  static float fromFloat16(short bits) {
    int rest = bits & 0x7fff;
    int magnitude;
    if (rest < 0x400) {
      magnitude = Float.floatToRawIntBits((float) rest * 0x1p-24f);
    } else {
      // The exponent's bias goes from 15 to 127, and its largest value from 31 to 255
      magnitude = (rest << 13) + ((rest < 0x7c00 ? 112 : 224) << 23);
    }
    return Float.intBitsToFloat(((bits & 0x8000) << 16) | magnitude);
  }

  static short toFloat16(float value) {
    int bits = Float.floatToIntBits(value);
    int rest = bits & Integer.MAX_VALUE;
    int magnitude;
    if (Float.isNaN(value)) {
      magnitude = 0x7e00;
    } else if (Math.abs(value) < 0x1p-14f) {
      magnitude = (int) Math.rint(Math.abs(value) * 0x1p24f);
    } else {
      magnitude = Math.min(0x7c00, (rest - (112 << 23) + 0xfff + ((rest >>> 13) & 1)) >>> 13);
    }
    return (short) (((bits >>> 16) & 0x8000) | magnitude);
  }
}
