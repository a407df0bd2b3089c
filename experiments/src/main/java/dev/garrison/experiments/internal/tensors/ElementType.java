package dev.garrison.experiments.internal.tensors;

import java.nio.ByteBuffer;

/** The types of safetensors that can be read, by their names there. */
enum ElementType {
  F32(4),
  F64(8),
  I64(8),
  I32(4),
  U8(1),
  BOOL(1);

  final int bytes;

  ElementType(int bytes) {
    this.bytes = bytes;
  }

  boolean isFloat() {
    return this == F32 || this == F64;
  }

  double get(ByteBuffer from) {
    return switch (this) {
      case F32 -> from.getFloat();
      case F64 -> from.getDouble();
      case I64 -> (double) from.getLong();
      case I32 -> from.getInt();
      case U8, BOOL -> Byte.toUnsignedInt(from.get());
    };
  }

  /** Writes the nearest value of this type. */
  void put(ByteBuffer to, float value) {
    switch (this) {
      case F32 -> to.putFloat(value);
      case F64 -> to.putDouble(value);
      case I64 -> to.putLong(Math.round((double) value));
      case I32 -> to.putInt(Math.round(value));
      case U8, BOOL ->
          to.put((byte) Math.max(0, Math.min(this == U8 ? 255 : 1, Math.round(value))));
    }
  }
}
