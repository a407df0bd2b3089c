package dev.garrison.data.sparse;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Encodes a text by feature hashing (Weinberger et al. 2009, arXiv 0902.2206). Nothing is learnt
 * from the data, so no row can change the inputs of another. Stored models depend on this encoding.
 */
public final class TextHashing {
  /** The number of a text column's inputs, unless the user gives another. */
  public static final int DEFAULT_BUCKETS = 4096;

  /**
   * The Euclidean norm of every text that has a word. Each word of a sentence then weighs about as
   * much as a category, and a long text has no more influence than a short one.
   */
  public static final int NORM = 4;

  /** The latest revision of the encoding, which a new run uses. */
  public static final int REVISION = 2;

  private TextHashing() {}

  /** Returns the buckets that a text's tokens fall into, all with the same value. */
  public static SparseCell encode(String text, int buckets, int revision) {
    BitSet used = new BitSet();
    Tokenizer.split(
        text,
        revision,
        token ->
            used.set(
                Integer.remainderUnsigned(
                    Hashing.murmur3_32_fixed().hashString(token, StandardCharsets.UTF_8).asInt(),
                    buckets)));
    int[] indices = used.stream().toArray();
    float[] values = new float[indices.length];
    Arrays.fill(values, (float) (NORM / Math.sqrt(indices.length)));
    return new SparseCell(indices, values);
  }
}
