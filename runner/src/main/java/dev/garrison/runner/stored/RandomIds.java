package dev.garrison.runner.stored;

import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.core.Seed;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Draws the ids of the workers that attack. */
public final class RandomIds {
  /** Derives the seed for the colluding workers from a run's. */
  public static final String BYZANTINE = "byzantine";

  /** Derives the seed for the workers with a local attack. */
  public static final String LOCAL = "local-byzantine";

  private RandomIds() {}

  /** Draws {@code count} different ids below {@code workers}, none of them in {@code others}. */
  public static ImmutableSortedSet<Integer> draw(
      int workers, int count, Set<Integer> others, Seed seed) {
    int[] ids = IntStream.range(0, workers).filter(id -> !others.contains(id)).toArray();
    SplittableRandom random = seed.random();
    ImmutableSortedSet.Builder<Integer> drawn = ImmutableSortedSet.naturalOrder();
    for (int i = 0; i < count; i++) {
      int j = i + random.nextInt(ids.length - i);
      drawn.add(ids[j]);
      ids[j] = ids[i];
    }
    return drawn.build();
  }
}
