package dev.garrison.experiments.traits;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.HashCode;
import com.google.common.io.ByteSource;

/**
 * A tensor that sites keep: it is neither among a model's parameters nor in its state.
 *
 * @param name as in the model's file
 * @param kind why it does not travel
 * @param shape row-major; empty for a local tensor, whose shape may differ between sites
 * @param tiedTo the name of a tied tensor's source; otherwise empty
 * @param sha256 of a frozen tensor: the first 16 bytes of the hashes of {@code values}, as they are
 *     and after rounding to bfloat16 and to float16; otherwise empty
 * @param values of a frozen tensor, as little-endian float32; otherwise empty
 */
public record KeptTensor(
    String name,
    Kind kind,
    ImmutableList<Integer> shape,
    String tiedTo,
    ImmutableList<HashCode> sha256,
    ByteSource values) {
  /** Why a tensor does not travel. */
  public enum Kind {
    /** A constant that all sites have. */
    FROZEN,
    /** Another name of some tensor. */
    TIED,
    /** Each site has its own values. */
    LOCAL
  }
}
