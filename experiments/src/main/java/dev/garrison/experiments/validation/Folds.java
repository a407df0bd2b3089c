package dev.garrison.experiments.validation;

import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Training examples, divided for cross-validation as they were for the test. Those with one split
 * key stay together, and those with times form periods, the latest first. Immutable.
 */
public final class Folds {
  private final Dataset data;
  private final int[] order;
  private final int[] folds;

  private Folds(Dataset data, int[] order, int[] folds) {
    this.data = data;
    this.order = order;
    this.folds = folds;
  }

  /** Makes at most {@code count} folds, whose examples are in a random order. None is empty. */
  public static Folds of(Dataset data, int count, Seed seed) {
    return of(data, count, seed, index -> data.splitKey(index).orElse(index));
  }

  /** Keeps the examples with one key together, in place of those with one split key. */
  public static Folds of(Dataset data, int count, Seed seed, IntToLongFunction key) {
    int[] order = IntStream.range(0, data.size()).toArray();
    Draws.shuffle(order, seed.random());
    return new Folds(
        data,
        order,
        data.time(0).isPresent() ? periods(data, order, count) : deal(data, order, count, key));
  }

  /** Dealing the groups out by their labels gives every fold its share of each. */
  private static int[] deal(Dataset data, int[] order, int count, IntToLongFunction key) {
    Map<Long, Integer> groups = new HashMap<>();
    int[] folds = new int[order.length];
    for (int index : sorted(order, data::target)) {
      folds[index] =
          groups.computeIfAbsent(key.applyAsLong(index), unseen -> groups.size() % count);
    }
    return folds;
  }

  private static int[] periods(Dataset data, int[] order, int count) {
    List<Integer> latestFirst = sorted(order, index -> -data.time(index).orElseThrow());
    int[] folds = new int[order.length];
    int fold = 0;
    for (int k = 1; k < order.length; k++) {
      int index = latestFirst.get(k);
      if ((long) k * count / order.length > fold
          && !data.time(index).equals(data.time(latestFirst.get(k - 1)))) {
        fold++;
      }
      folds[index] = fold;
    }
    return folds;
  }

  private static List<Integer> sorted(int[] order, IntToDoubleFunction key) {
    return IntStream.of(order)
        .boxed()
        .sorted(Comparator.comparingDouble(key::applyAsDouble))
        .toList();
  }

  /** The same folds, with the examples in the data's order. */
  public Folds unshuffled() {
    return new Folds(data, IntStream.range(0, order.length).toArray(), folds);
  }

  /** Returns the same folds of another encoding of the same rows. */
  public Folds on(Dataset encoding) {
    return new Folds(encoding, order, folds);
  }

  /** Fewer than were wanted if there are too few groups or times. */
  public int count() {
    return IntStream.of(folds).max().orElseThrow() + 1;
  }

  /** All but one fold, of at least two. */
  public Dataset training(int fold) {
    return data.subset(IntStream.of(order).filter(index -> folds[index] != fold).toArray());
  }

  /** The first examples of a fold. */
  public Dataset validation(int fold, int most) {
    return data.subset(
        IntStream.of(order).filter(index -> folds[index] == fold).limit(most).toArray());
  }
}
