package dev.garrison.experiments.tensors;

import java.nio.ByteBuffer;

/** The types of safetensors that can be read, by their names there. */
enum ElementType {
  F16(2),
  BF16(2),
  F32(4),
  F64(8),
  I64(8),
  I32(4),
  I16(2),
  I8(1),
  U8(1),
  BOOL(1);

  final int bytes;

  ElementType(int bytes) {
    this.bytes = bytes;
  }

  boolean isFloat() {
    return this == F16 || this == BF16 || this == F32 || this == F64;
  }

  double get(ByteBuffer from) {
    return switch (this) {
      case F16 -> Float.float16ToFloat(from.getShort());
      case BF16 -> HalfFloats.fromBfloat16(from.getShort());
      case F32 -> from.getFloat();
      case F64 -> from.getDouble();
      case I64 -> (double) from.getLong();
      case I32 -> from.getInt();
      case I16 -> from.getShort();
      case I8 -> from.get();
      case U8, BOOL -> Byte.toUnsignedInt(from.get());
    };
  }

  /** Writes the nearest value of this type. A finite value stays finite. */
  void put(ByteBuffer to, float value) {
    switch (this) {
      case F16 -> to.putShort(Float.floatToFloat16(within(value, HalfFloats.LARGEST_FLOAT16)));
      case BF16 -> to.putShort(HalfFloats.toBfloat16(within(value, HalfFloats.LARGEST_BFLOAT16)));
      case F32 -> to.putFloat(value);
      case F64 -> to.putDouble(value);
      case I64 -> to.putLong(Math.round((double) value));
      case I32 -> to.putInt(Math.round(value));
      case I16 -> to.putShort((short) rounded(value, Short.MIN_VALUE, Short.MAX_VALUE));
      case I8 -> to.put((byte) rounded(value, Byte.MIN_VALUE, Byte.MAX_VALUE));
      case U8, BOOL -> to.put((byte) rounded(value, 0, this == U8 ? 255 : 1));
    }
  }

  private static float within(float value, float largest) {
    return Float.isFinite(value) ? Math.max(-largest, Math.min(largest, value)) : value;
  }

  private static int rounded(float value, int least, int most) {
    return Math.max(least, Math.min(most, Math.round(value)));
  }
}
