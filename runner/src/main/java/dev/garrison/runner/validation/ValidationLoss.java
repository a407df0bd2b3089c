package dev.garrison.runner.validation;

import dev.garrison.core.text.Escape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.sites.ClassCounts;
import dev.garrison.experiments.validation.ServerValidation;
import dev.garrison.experiments.validation.ValidationSet;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.ClassBalance;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The loss on the held-out examples, with the classes weighted as they are in training. */
final class ValidationLoss implements ToDoubleFunction<Parameters> {
  /** With fewer examples of a class, or in all, chance has a large say in the loss. */
  private static final int ENOUGH = 5;

  private final Experiment experiment;
  private final Dataset examples;
  private final Replica replica;
  private final int batchSize;

  private final ValidationSet set;

  private ValidationLoss(TrainerParts parts, Dataset examples) {
    experiment = parts.experiment();
    this.examples = examples;
    replica = parts.replica();
    batchSize = parts.experiment().evalBatchSize();
    set = new ValidationSet(examples, ClassBalance.inModel(parts));
  }

  /** That of a run; empty if this process has no validation examples. */
  static Optional<ValidationLoss> of(TrainerParts parts, Trainer trainer) {
    return (parts.experiment().partition().holdsOut()
            ? trainer.assignments().unused(parts.experiment().train())
            : ServerValidation.of(parts.experiment()))
        .map(examples -> new ValidationLoss(parts, examples));
  }

  /** What is measured, for messages. */
  String description() {
    return "the %sloss on %s validation examples"
        .formatted(set.isBalanced() ? "class-balanced " : "", examples.size());
  }

  /** A line if there are too few examples to choose a model by. */
  Optional<String> warning() {
    Optional<String> lack =
        examples.size() < ENOUGH
            ? Optional.of("the validation set has a size of only " + examples.size())
            : scarceClass();
    return lack.map(text ->
        text
            + ", so the choice of the best step may be chance; "
            + (experiment.partition().holdsOut()
                ? "raise --validation-share, or add examples"
                : "add examples"));
  }

  private Optional<String> scarceClass() {
    if (examples.shape().targets() != 1
        || !(experiment.schema().label() instanceof Label.Classes classes)) {
      return Optional.empty();
    }
    int[] held = ClassCounts.of(examples).toArray();
    // The rows of shards and sites are not here, so all of the schema's classes count
    Optional<int[]> trained =
        experiment.partition().holdsOut()
            ? Optional.of(ClassCounts.of(experiment.train()).toArray())
            : Optional.empty();
    return IntStream.range(0, held.length)
        .filter(k -> trained.map(all -> all[k] > 0).orElse(true) && held[k] < ENOUGH)
        .boxed()
        .min(Comparator.comparingInt(k -> held[k]))
        .map(k ->
            "the class \"%s\" has %s of the %s validation examples"
                .formatted(Escape.excerpt(classes.names().get(k)), held[k], examples.size()));
  }

  @Override
  public double applyAsDouble(Parameters model) {
    return set.loss(replica, model, batchSize);
  }
}
