package dev.garrison.experiments;

import com.google.common.primitives.Ints;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Takes one example of each class of a shard in every round, the classes in a seeded order. Each
 * class goes through its own examples in {@link Epochs}. With n examples of k classes, the expected
 * gradient is that of the loss in which a class of m examples has the weight n / (k·m). Under soft
 * balancing, {@link SoftBalance} gives the order of the classes instead.
 */
final class BalancedBatches implements SeededPlan.Selection {
  private final List<Epochs> classes = new ArrayList<>();
  private final Epochs rounds;
  private final Optional<SoftBalance> soft;
  private final int[] drawn = new int[1];

  BalancedBatches(Dataset data, int[] shard, Seed seed, BatchOrder order) {
    Map<Float, List<Integer>> byClass =
        IntStream.of(shard)
            .boxed()
            .collect(Collectors.groupingBy(data::target, TreeMap::new, Collectors.toList()));
    for (List<Integer> members : byClass.values()) {
      classes.add(new Epochs(Ints.toArray(members), seed.derive("class", classes.size()), true));
    }
    rounds = new Epochs(IntStream.range(0, classes.size()).toArray(), seed.derive("rounds"), true);
    int[] sizes = byClass.values().stream().mapToInt(List::size).toArray();
    soft =
        order == BatchOrder.SOFTLY_BALANCED
            ? Optional.of(new SoftBalance(sizes, data.shape().classes(), seed))
            : Optional.empty();
  }

  @Override
  public void examples(long number, int[] indices) {
    long first = Math.multiplyExact(number, indices.length);
    for (int slot = 0; slot < indices.length; slot++) {
      long position = first + slot;
      if (soft.isPresent()) {
        classes.get(soft.get().classAt(position)).examples(soft.get().drawsBefore(position), drawn);
      } else {
        rounds.examples(position, drawn);
        classes.get(drawn[0]).examples(position / classes.size(), drawn);
      }
      indices[slot] = drawn[0];
    }
  }
}
