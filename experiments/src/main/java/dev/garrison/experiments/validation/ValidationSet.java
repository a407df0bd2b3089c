package dev.garrison.experiments.validation;

import com.google.common.primitives.Ints;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Validation examples, with their classes weighted as they are in training. Immutable. */
public final class ValidationSet {
  /** Each counts equally: one per class, or a single one with all examples. */
  private final List<Dataset> groups;

  /** If {@code balanced}, each class that occurs counts the same. */
  public ValidationSet(Dataset examples, boolean balanced) {
    groups = balanced ? byClass(examples) : List.of(examples);
  }

  private static List<Dataset> byClass(Dataset examples) {
    return IntStream.range(0, examples.size())
        .boxed()
        .collect(Collectors.groupingBy(examples::target, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(members -> examples.subset(Ints.toArray(members)))
        .toList();
  }

  /** Whether the loss is a mean over several classes. */
  public boolean isBalanced() {
    return groups.size() > 1;
  }

  /** The loss of a model. */
  public double loss(Replica replica, Parameters model, int batchSize) {
    double sum = 0;
    for (Dataset group : groups) {
      sum += replica.evaluate(model, group, batchSize).loss();
    }
    return sum / groups.size();
  }
}
