package dev.garrison.cluster.wire;

import dev.garrison.core.internal.Internal;

/** An output stream that takes floats without a copy into an array of bytes. */
@Internal
public interface FloatOutput {
  /** Writes the exact bits of some values, in little-endian order. */
  void writeFloats(float[] values, int from, int count);
}
