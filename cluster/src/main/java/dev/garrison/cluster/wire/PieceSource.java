package dev.garrison.cluster.wire;

import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.experiments.Parameters;
import java.io.IOException;
import java.io.OutputStream;

/** A vector that can be written to the wire in pieces. */
public interface PieceSource {
  /** Bytes copied at a time; they fit into the processor's L1 cache. */
  int CHUNK = 8192;

  /**
   * Writes values, in little-endian order.
   *
   * @param from position of the first value
   * @param count number of values
   */
  void write(long from, int count, OutputStream out) throws IOException;

  /** Number of bytes that {@code count} values take. */
  default int bytes(int count) {
    return Float.BYTES * count;
  }

  /** Number of values in a full frame; every frame begins at a multiple of it. */
  default int most() {
    return PieceHeader.MOST;
  }

  /** Whether the values are in the run's codec; else they are floats. */
  default boolean coded() {
    return false;
  }

  /** An array's values, which must not change until they are written. */
  static PieceSource of(float[] values) {
    return new FloatsSource(values);
  }

  /** Parameters; their memory has the format of the wire, so nothing is converted. */
  static PieceSource of(Parameters parameters) {
    return new ParametersSource(parameters);
  }

  /** Parameters, sent in a codec that codes each granule independently. */
  static PieceSource of(Codec codec, Parameters parameters) {
    CodedPieces pieces = CodedPieces.of(codec);
    Payload.Floats chunk = new Payload.Floats(new float[pieces.chunk()]);
    return new CodedSource(
        codec,
        pieces,
        (at, count, out) -> {
          parameters.read(at, chunk.values(), count);
          codec.code(chunk.values(), chunk);
          codec.encode(chunk, 0, count, out, 0);
        });
  }

  /** A vector in a codec's form, which must not change until it is written. */
  static PieceSource of(Codec codec, Payload payload) {
    if (codec.isPlain()) {
      return of(payload.toFloats());
    }
    return new CodedSource(
        codec, CodedPieces.of(codec), (at, count, out) -> codec.encode(payload, at, count, out, 0));
  }
}
