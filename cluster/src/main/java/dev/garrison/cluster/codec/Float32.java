package dev.garrison.cluster.codec;

import dev.garrison.core.Plugin;

/** Lossless: four bytes per coordinate, in little-endian order. Immutable, any thread. */
@Plugin(name = "float32", summary = "uncompressed: 32 bits per coordinate")
public final class Float32 extends PlainFloats {
  /** The codec. */
  public Float32() {}
}
