package dev.garrison.cluster.wire;

/** An output stream that takes floats without a copy into an array of bytes. */
public interface FloatOutput {
  /** Writes the exact bits of some values, in little-endian order. */
  void writeFloats(float[] values, int from, int count);
}
