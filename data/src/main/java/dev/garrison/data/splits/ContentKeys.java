package dev.garrison.data.splits;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.data.statistics.Indices;
import dev.garrison.experiments.Dataset;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Keys for a test split that depend only on what the model sees of each unit, and so on no row
 * number, order, spelling or pseudonym.
 *
 * <p>Equal units are numbered, or a table of a few categories would lose whole combinations to the
 * test set. Since they are interchangeable, one more of them only adds the next number.
 */
public final class ContentKeys {
  private ContentKeys() {}

  /**
   * The key of each example, which it shares with the others of its unit.
   *
   * @param units equal for the examples of one unit
   */
  public static long[] of(Dataset examples, long[] units) {
    Batch one = new Batch(examples.shape(), 1);
    ByteBuffer bytes =
        ByteBuffer.allocate(Float.BYTES * (one.inputs().length + one.targets().length));
    IntFunction<byte[]> hash =
        k -> {
          examples.read(k, one, 0);
          bytes.asFloatBuffer().put(one.inputs()).put(one.targets());
          // A server's schema shapes these bytes, so the hash has to resist chosen collisions
          return Hashing.sha256().hashBytes(bytes.array()).asBytes();
        };
    Multiset<HashCode> seen = HashMultiset.create();
    long[] keys = new long[units.length];
    for (int[] unit : Indices.grouped(units.length, k -> units[k])) {
      Hasher all = Hashing.sha256().newHasher();
      IntStream.of(unit).mapToObj(hash).sorted(Arrays::compare).forEach(all::putBytes);
      HashCode contents = all.hash();
      long key = contents.asLong() + seen.add(contents, 1);
      IntStream.of(unit).forEach(k -> keys[k] = key);
    }
    return keys;
  }
}
