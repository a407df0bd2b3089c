package dev.garrison.cluster.internal.site;

import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.internal.Draws;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** A site's training examples, divided for cross-validation. Immutable. */
final class Folds {
  static final int COUNT = 3;

  private final Dataset data;
  private final int[] fold;

  private Folds(Dataset data, int[] fold) {
    this.data = data;
    this.fold = fold;
  }

  /**
   * Deals the examples out class by class. Those with one split key stay together. Empty if a fold
   * would get none.
   */
  static Optional<Folds> of(Dataset data, Seed seed) {
    int[] order = IntStream.range(0, data.size()).toArray();
    Draws.shuffle(order, seed.random());
    Map<Long, Integer> groups = new HashMap<>();
    int[] fold = new int[order.length];
    for (int index :
        IntStream.of(order).boxed().sorted(Comparator.comparingDouble(data::target)).toList()) {
      fold[index] =
          groups.computeIfAbsent(data.splitKey(index).orElse(index), key -> groups.size() % COUNT);
    }
    return groups.size() < COUNT ? Optional.empty() : Optional.of(new Folds(data, fold));
  }

  Dataset training(int k) {
    return data.subset(IntStream.range(0, fold.length).filter(i -> fold[i] != k).toArray());
  }

  Dataset validation(int k) {
    return data.subset(IntStream.range(0, fold.length).filter(i -> fold[i] == k).toArray());
  }
}
