package dev.garrison.data.statistics;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.primitives.Ints;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** Sorts and groups the indices of rows or sources by a key. */
public final class Indices {
  private Indices() {}

  /** Returns them by ascending keys. Equal ones keep their order. */
  public static int[] sorted(IntStream indices, IntToDoubleFunction key) {
    return indices
        .boxed()
        .sorted(Comparator.comparingDouble(key::applyAsDouble))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /** Returns the ascending indices of each key, in the order of the keys' first indices. */
  public static List<int[]> grouped(int size, IntToLongFunction key) {
    ListMultimap<Long, Integer> groups =
        MultimapBuilder.linkedHashKeys().arrayListValues(1).build();
    IntStream.range(0, size).forEach(index -> groups.put(key.applyAsLong(index), index));
    return groups.asMap().values().stream().map(Ints::toArray).toList();
  }
}
