package dev.garrison.data.splits;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.primitives.Ints;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * What a private gradient samples: single examples, or groups of which one example each is used.
 * There may be none. Immutable, any thread.
 */
public final class SamplingUnits {
  private final int[] examples;

  /** Where each unit begins among the examples, and where the last one ends. */
  private final int[] starts;

  private SamplingUnits(int[] examples, int[] starts) {
    this.examples = examples;
    this.starts = starts;
  }

  /** Each of these examples by itself. */
  public static SamplingUnits ofRows(int[] examples) {
    return new SamplingUnits(examples.clone(), IntStream.rangeClosed(0, examples.length).toArray());
  }

  /** The examples from 0 on, grouped by their keys. */
  public static SamplingUnits ofGroups(long[] keys) {
    ListMultimap<Long, Integer> groups =
        MultimapBuilder.linkedHashKeys().arrayListValues(1).build();
    IntStream.range(0, keys.length).forEach(example -> groups.put(keys[example], example));
    int[] starts = new int[groups.keySet().size() + 1];
    int unit = 0;
    for (long key : groups.keySet()) {
      starts[unit + 1] = starts[unit] + groups.get(key).size();
      unit++;
    }
    return new SamplingUnits(Ints.toArray(groups.values()), starts);
  }

  /** The number of units. */
  public int count() {
    return starts.length - 1;
  }

  /** A uniformly drawn example of a unit. A unit of one example takes no random number. */
  public int draw(int unit, RandomGenerator random) {
    int size = starts[unit + 1] - starts[unit];
    return examples[starts[unit] + (size == 1 ? 0 : random.nextInt(size))];
  }
}
