package dev.garrison.data.splits;

import com.google.common.hash.Hashing;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.data.sources.SourcePacking;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys of {@code split:inputs}, which are equal for rows with equal inputs. They depend on no
 * order of rows or columns, and on no column that is left out. Stored runs depend on them. One
 * thread.
 */
public final class InputKeys {
  private final List<double[]> rows;
  private final long[] keys;

  /** Takes rows of raw values, NaN where one is missing. */
  public InputKeys(List<double[]> rows) {
    this.rows = rows;
    keys = new long[rows.size()];
  }

  /**
   * Takes an input into account.
   *
   * @param index of its value in a row
   * @param words that its values number; empty if they are quantities
   */
  public void add(String name, int index, List<String> words) {
    long column = SourcePacking.hash(name);
    long[] codes = words.stream().mapToLong(SourcePacking::hash).toArray();
    for (int row = 0; row < keys.length; row++) {
      // Adding zero makes −0.0 equal to 0.0
      double value = rows.get(row)[index] + 0.0;
      long cell =
          codes.length == 0 || Double.isNaN(value)
              ? Double.doubleToLongBits(value)
              : codes[(int) value];
      keys[row] += Hashing.murmur3_128().hashLong(column ^ cell).asLong();
    }
  }

  /**
   * Each row's key.
   *
   * @param groups empty, or each row's group, which stays together too. Groups that share a row's
   *     inputs then merge, under the least of their keys.
   */
  public ImmutableLongArray within(ImmutableLongArray groups) {
    if (groups.isEmpty()) {
      return ImmutableLongArray.copyOf(keys);
    }
    Map<Long, Long> parents = new HashMap<>();
    Map<Long, Long> firstGroups = new HashMap<>();
    for (int row = 0; row < keys.length; row++) {
      Long first = firstGroups.putIfAbsent(keys[row], groups.get(row));
      long one = root(parents, groups.get(row));
      long other = first == null ? one : root(parents, first);
      if (one != other) {
        parents.put(Math.max(one, other), Math.min(one, other));
      }
    }
    return ImmutableLongArray.copyOf(groups.stream().map(group -> root(parents, group)));
  }

  /** Union-find, with path halving. */
  private static long root(Map<Long, Long> parents, long group) {
    long at = group;
    while (parents.containsKey(at)) {
      long parent = parents.get(at);
      long above = parents.getOrDefault(parent, parent);
      parents.put(at, above);
      at = above;
    }
    return at;
  }
}
