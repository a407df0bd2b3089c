package dev.garrison.experiments.partitions;

import com.google.common.primitives.Ints;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/**
 * Cuts the workers and the classes, both in their order, into equally many groups. The workers of a
 * group share the examples of its classes at random. With 2 groups and 10 classes, the first half
 * of the workers has classes 0 to 4. With fewer workers than groups, each worker is a group.
 * Immutable, any thread.
 */
@Plugin(
    name = "class-groups",
    summary = "groups of workers in order, each with its own range of classes")
public final class ClassGroups implements Partition {
  private final int groups;
  private final OptionalInt examples;

  /**
   * @param groups at most as many as there are classes
   * @param examples maximum for each worker; empty for all
   */
  public ClassGroups(
      @Arg(name = "groups", value = "2", min = 1, help = "number of groups") int groups,
      @Arg(name = "examples", min = 1, help = "maximum for each worker; unset: all")
          OptionalInt examples) {
    this.groups = groups;
    this.examples = examples;
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    Shards.check("class-groups", data, workers);
    Shards.checkClasses("class-groups", data);
    int[][] members = Shards.byClass(data);
    int parts = Math.min(groups, workers);
    SplittableRandom random = seed.random();
    int[][] shards = new int[workers][];
    for (int group = 0; group < parts; group++) {
      int[] all =
          Ints.concat(
              Arrays.copyOfRange(
                  members,
                  Shards.cut(members.length, parts, group),
                  Shards.cut(members.length, parts, group + 1)));
      int first = Shards.cut(workers, parts, group);
      int holders = Shards.cut(workers, parts, group + 1) - first;
      if (all.length < holders) {
        throw new IllegalArgumentException(
            "class-groups: group %d has %d examples for %d workers; take fewer groups"
                .formatted(group, all.length, holders));
      }
      Draws.shuffle(all, random);
      for (int k = 0; k < holders; k++) {
        int[] part = Shards.part(all, holders, k);
        shards[first + k] =
            Arrays.copyOf(part, Math.min(part.length, examples.orElse(part.length)));
      }
    }
    return shards;
  }
}
