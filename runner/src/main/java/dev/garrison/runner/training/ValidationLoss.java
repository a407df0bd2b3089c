package dev.garrison.runner.training;

import com.google.common.primitives.Ints;
import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.schema.Label;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.internal.ClassBalance;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The loss on the held-out examples, with the classes weighted as they are in training. */
final class ValidationLoss implements ToDoubleFunction<Parameters> {
  /** With fewer examples of a class, or in all, chance has a large say in the loss. */
  private static final int ENOUGH = 5;

  private final Experiment experiment;
  private final Dataset examples;
  private final Replica replica;
  private final int batchSize;

  /** Each counts equally: one per class, or a single one with all examples. */
  private final List<Dataset> groups;

  private ValidationLoss(TrainerParts parts, Dataset examples) {
    experiment = parts.experiment();
    this.examples = examples;
    replica = parts.replica();
    batchSize = parts.experiment().evalBatchSize();
    groups = ClassBalance.inModel(parts) ? byClass(examples) : List.of(examples);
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

  /** What is measured, for messages. */
  String description() {
    return "the %sloss on %s validation examples"
        .formatted(groups.size() > 1 ? "class-balanced " : "", examples.size());
  }

  /** A line if there are too few examples to choose a model by. */
  Optional<String> warning() {
    Optional<String> lack =
        examples.size() < ENOUGH
            ? Optional.of("the validation set has a size of only " + examples.size())
            : scarceClass();
    return lack.map(
        text ->
            text
                + ", so the choice of the best step may be chance; raise --validation-share, or add examples");
  }

  private Optional<String> scarceClass() {
    if (examples.shape().targets() != 1
        || !(experiment.schema().label() instanceof Label.Classes classes)) {
      return Optional.empty();
    }
    int[] held = counts(examples);
    int[] all = counts(experiment.train());
    return IntStream.range(0, held.length)
        .filter(k -> all[k] > 0 && held[k] < ENOUGH)
        .boxed()
        .min(Comparator.comparingInt(k -> held[k]))
        .map(
            k ->
                "the class \"%s\" has %s of the %s validation examples"
                    .formatted(Escape.excerpt(classes.names().get(k)), held[k], examples.size()));
  }

  private static int[] counts(Dataset data) {
    int[] counts = new int[data.shape().classes()];
    for (int index = 0; index < data.size(); index++) {
      counts[(int) data.target(index)]++;
    }
    return counts;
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
