package dev.garrison.data.splits;

import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import dev.garrison.data.statistics.Indices;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What a private gradient samples: single examples, or groups of which one example each is used.
 * There may be none. Immutable, any thread.
 *
 * @param units the examples of each; must not be modified
 */
public record SamplingUnits(List<int[]> units) {

  /** Each of these examples by itself. */
  public static SamplingUnits ofRows(int[] examples) {
    return new SamplingUnits(
        Lists.transform(Ints.asList(examples.clone()), row -> new int[] {row}));
  }

  /** The examples from 0 on, grouped by their keys. */
  public static SamplingUnits ofGroups(long[] keys) {
    return new SamplingUnits(Indices.grouped(keys.length, example -> keys[example]));
  }

  /** The number of units. */
  public int count() {
    return units.size();
  }

  /** A uniformly drawn example of a unit. A unit of one example takes no random number. */
  public int draw(int unit, RandomGenerator random) {
    int[] examples = units.get(unit);
    return examples[examples.length == 1 ? 0 : random.nextInt(examples.length)];
  }
}
