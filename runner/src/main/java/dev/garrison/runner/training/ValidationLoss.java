package dev.garrison.runner.training;

import com.google.common.primitives.Ints;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The loss on the held-out examples, with the classes weighted as they are in training. */
final class ValidationLoss implements ToDoubleFunction<Parameters> {
  private final Replica replica;
  private final int batchSize;

  /** Each counts equally: one per class, or a single one with all examples. */
  private final List<Dataset> groups;

  private ValidationLoss(TrainerParts parts, Dataset examples) {
    replica = parts.replica();
    batchSize = parts.experiment().evalBatchSize();
    groups =
        parts.experiment().partition().order() == BatchOrder.BALANCED
            ? byClass(examples)
            : List.of(examples);
  }

  /** That of a run; empty if it holds no examples out. */
  static Optional<ValidationLoss> of(TrainerParts parts, Trainer trainer) {
    return parts.experiment().partition().holdsOut()
        ? trainer
            .assignments()
            .unused(parts.experiment().train())
            .map(examples -> new ValidationLoss(parts, examples))
        : Optional.empty();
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

  @Override
  public double applyAsDouble(Parameters model) {
    double sum = 0;
    for (Dataset group : groups) {
      sum += replica.evaluate(model, group, batchSize).loss();
    }
    return sum / groups.size();
  }
}
