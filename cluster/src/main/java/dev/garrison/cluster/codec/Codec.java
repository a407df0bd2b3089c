package dev.garrison.cluster.codec;

import dev.garrison.core.PluginKind;

/**
 * Encodes proposals for sending and, with {@link #codesParameters}, the parameters as well.
 *
 * <p>The parameter server and all workers of a run use the same codec. Every pool applies it, even
 * the one that sends nothing, so a run has bit-identical results in one process and in several.
 * Immutable, any thread.
 */
public interface Codec {
  /** Codecs as plugins. */
  PluginKind<Codec> KIND = PluginKind.of("codec", Codec.class);

  /**
   * Number of coordinates that are encoded together, at most 1024. A vector is split only between
   * granules; its last granule may be shorter.
   */
  int granule();

  /**
   * Number of bytes that encoded coordinates take.
   *
   * @param count number of coordinates, from the start of a granule; at most 2<sup>21</sup>. A
   *     multiple of the granule, unless they include the end of the vector
   */
  int bytes(int count);

  /**
   * Number of bytes that a whole encoded vector takes.
   *
   * @param dimension d
   */
  default long vectorBytes(int dimension) {
    int granule = granule();
    int rest = dimension % granule;
    return (long) (dimension / granule) * bytes(granule) + (rest == 0 ? 0 : bytes(rest));
  }

  /** Creates a payload with arbitrary contents. */
  Payload payload(int dimension);

  /**
   * Quantizes {@code vector} into {@code into}: exactly to the values that the receiver will
   * decode.
   *
   * @param vector length d; may be the payload's own array
   * @param into of {@link #payload}, length d; every coordinate is written
   */
  void code(float[] vector, Payload into);

  /**
   * Encodes coordinates.
   *
   * @param from the coded vector
   * @param position first coordinate, a multiple of the granule
   * @param count as in {@link #bytes}
   * @param out receives {@code bytes(count)} bytes from index {@code at} on
   */
  void encode(Payload from, int position, int count, byte[] out, int at);

  /**
   * Decodes coordinates. No input makes this throw.
   *
   * @param in {@code bytes(count)} bytes from its index {@code at} on
   * @param position first coordinate, a multiple of the granule
   * @param count as in {@link #bytes}
   */
  void decode(byte[] in, int at, Payload into, int position, int count);

  /** Whether payloads are packed signs: nodes can then follow the parameters by votes. */
  default boolean packsSigns() {
    return false;
  }

  /** Whether the encoded form is that of an array of floats, in little-endian order. */
  default boolean isPlain() {
    return false;
  }

  /**
   * Whether parameters are encoded as well. Workers then compute at the decoded values, which may
   * have lost precision. Only for payloads of floats, and if {@link #code} handles each granule
   * independently.
   */
  boolean codesParameters();

  /**
   * How many values travel for a proposal of length d. Only a {@link SparseCodec} changes the
   * number.
   */
  default int length(int dimension) {
    return dimension;
  }
}
