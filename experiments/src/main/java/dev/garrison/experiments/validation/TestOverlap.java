package dev.garrison.experiments.validation;

import com.google.common.collect.Sets;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.HashSet;
import java.util.Set;

/** Keeps a model from being chosen on its test examples, whose scores would then be too good. */
public final class TestOverlap {
  private static final int FEWEST_SHARED = 10;

  private TestOverlap() {}

  /**
   * Refuses the same examples, or a table that shares over half of the smaller one's rows.
   *
   * @param subject names the validation examples
   */
  public static void refuse(String subject, Schema schema, Dataset validation, Dataset test) {
    if (validation.fingerprint().equals(test.fingerprint())
        || (schema.inputs() instanceof TableInputs && shareMostRows(validation, test))) {
      throw new UserException(
          subject
              + " repeats test examples, which would make the test scores too good; name other examples");
    }
  }

  private static boolean shareMostRows(Dataset validation, Dataset test) {
    Set<Long> one = hashes(validation);
    Set<Long> other = hashes(test);
    // Where rows repeat within a table, unrelated tables share rows too
    boolean distinct = one.size() >= 0.9 * validation.size() && other.size() >= 0.9 * test.size();
    int shared = Sets.intersection(one, other).size();
    return distinct && shared >= FEWEST_SHARED && shared > Math.min(one.size(), other.size()) / 2;
  }

  private static Set<Long> hashes(Dataset data) {
    Set<Long> hashes = new HashSet<>();
    Batch row = new Batch(data.shape(), 1);
    for (int index = 0; index < data.size(); index++) {
      data.read(index, row, 0);
      Hasher hasher = Hashing.murmur3_128().newHasher().putFloat(data.target(index));
      for (float value : row.inputs()) {
        hasher.putFloat(value);
      }
      hashes.add(hasher.hash().asLong());
    }
    return hashes;
  }
}
