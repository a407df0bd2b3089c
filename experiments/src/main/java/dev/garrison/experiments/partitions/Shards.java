package dev.garrison.experiments.partitions;

import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** What the partitions have in common. */
final class Shards {
  private Shards() {}

  /** Refuses requests that no partition can meet. */
  static void check(String name, Dataset data, int workers) {
    if (workers < 1) {
      throw new IllegalArgumentException(name + ": needs at least 1 worker, got " + workers);
    }
    if (workers > data.size()) {
      throw new IllegalArgumentException(
          "%s: needs at least one example per worker, got %d examples for %d workers"
              .formatted(name, data.size(), workers));
    }
  }

  /** Refuses data without classes. */
  static void checkClasses(String name, Dataset data) {
    if (!data.shape().isClassification()) {
      throw new IllegalArgumentException(
          name + ": needs data with classes, got a regression (real-valued targets)");
    }
  }

  /** Where the part of a worker begins when {@code count} things are cut into equal parts. */
  static int cut(int count, int workers, int worker) {
    return (int) ((long) count * worker / workers);
  }

  /** One of some equal parts of the examples. */
  static int[] part(int[] examples, int parts, int part) {
    return Arrays.copyOfRange(
        examples, cut(examples.length, parts, part), cut(examples.length, parts, part + 1));
  }

  /** All indices of the data in random order. */
  static int[] shuffled(Dataset data, SplittableRandom random) {
    int[] all = IntStream.range(0, data.size()).toArray();
    Draws.shuffle(all, random);
    return all;
  }

  /** The given indices by ascending target; equal targets by ascending index. */
  static int[] byTarget(Dataset data, int[] indices) {
    return Arrays.stream(indices)
        .boxed()
        .sorted(Comparator.<Integer>comparingDouble(data::target).thenComparingInt(i -> i))
        .mapToInt(i -> i)
        .toArray();
  }

  /** Per class its examples in ascending order; a class may have none. */
  static int[][] byClass(Dataset data) {
    int classes = data.shape().classes();
    int[] sizes = new int[classes];
    for (int i = 0; i < data.size(); i++) {
      sizes[(int) data.target(i)]++;
    }
    int[][] members = new int[classes][];
    Arrays.setAll(members, k -> new int[sizes[k]]);
    for (int i = data.size() - 1; i >= 0; i--) {
      int k = (int) data.target(i);
      members[k][--sizes[k]] = i;
    }
    return members;
  }

  /** Every {@code hands}-th of the examples, from the one at index {@code hand} on. */
  static int[] dealt(int[] examples, int hands, int hand) {
    return IntStream.rangeClosed(0, (examples.length - 1 - hand) / hands)
        .map(turn -> examples[hand + turn * hands])
        .toArray();
  }
}
