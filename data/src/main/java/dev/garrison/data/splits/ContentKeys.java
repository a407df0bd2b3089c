package dev.garrison.data.splits;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multiset;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.experiments.Dataset;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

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
    ListMultimap<Long, HashCode> members =
        MultimapBuilder.linkedHashKeys().arrayListValues(1).build();
    Batch one = new Batch(examples.shape(), 1);
    ByteBuffer bytes =
        ByteBuffer.allocate(Float.BYTES * (one.inputs().length + one.targets().length));
    for (int k = 0; k < units.length; k++) {
      examples.read(k, one, 0);
      bytes.asFloatBuffer().put(one.inputs()).put(one.targets());
      // A server's schema shapes these bytes, so the hash has to resist chosen collisions
      members.put(units[k], Hashing.sha256().hashBytes(bytes.array()));
    }
    Multiset<HashCode> seen = HashMultiset.create();
    Map<Long, Long> keys = new HashMap<>();
    for (long unit : members.keySet()) {
      Hasher all = Hashing.sha256().newHasher();
      members.get(unit).stream()
          .map(HashCode::asBytes)
          .sorted(Arrays::compare)
          .forEach(all::putBytes);
      HashCode contents = all.hash();
      keys.put(unit, contents.asLong() + seen.add(contents, 1));
    }
    return LongStream.of(units).map(keys::get).toArray();
  }
}
