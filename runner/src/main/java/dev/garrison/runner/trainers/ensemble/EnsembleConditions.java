package dev.garrison.runner.trainers.ensemble;

import dev.garrison.cluster.Assignment;
import dev.garrison.cluster.Assignments;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.tables.reading.SharedChoice;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.stored.CertificateCondition;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What an ensemble refuses beyond single options, and the classes that it cannot protect. */
final class EnsembleConditions {
  /** A worker knows a class from this many examples on. */
  private static final int KNOWN = 10;

  private static final int NAMED_CLASSES = 10;

  private EnsembleConditions() {}

  static void checkExperiment(TrainerParts parts) {
    Experiment experiment = parts.experiment();
    if (experiment.model() instanceof Graphless) {
      throw Flags.TRAINER.refusal(
          "an ensemble cannot hold Python's models; train one for each member, and call garrison.vote");
    } else if (ModelWithGradient.lacksOutputs(experiment.model())
        || experiment.train().shape().targets() > 1) {
      throw Flags.TRAINER.refusal(
          "an ensemble votes on one answer per example, which this model does not give; choose another trainer");
    } else if (experiment.train().access() == ExampleAccess.STREAMED) {
      throw Flags.TRAINER.refusal(
          "an ensemble scales each worker's rows, and shards are only streamed; train on a single table");
    } else if (experiment.train().access() == ExampleAccess.ABSENT) {
      throw Flags.SITE_DATA.refusal("missing; an ensemble needs each site's examples here");
    } else if (parts.config().isFederated() || experiment.train().rowSources().isPresent()) {
      refuseEpochs(parts);
    }
  }

  private static void refuseEpochs(TrainerParts parts) {
    String why =
        "an epoch's length depends on all sites or sources, so a liar could change the others' models; count in steps";
    if (parts.config().epochs().last() > 0) {
      throw Flags.MAX_EPOCH.refusal(why);
    }
    if (parts
        .registry()
        .describe(LearningRate.KIND, parts.config().learningRate().name())
        .provided()
        .contains(StepsPerEpoch.class)) {
      throw Flags.LEARNING_RATE.refusal(why);
    }
  }

  /** Refuses workers that share examples, since whoever poisons these has several votes. */
  static void checkDisjoint(Experiment experiment, Assignments assignments) {
    BitSet taken = new BitSet();
    for (Assignment own : assignments.byWorker().values()) {
      if (IntStream.of(own.shard()).anyMatch(taken::get)) {
        throw Flags.PARTITION.refusal(
            "gives an example to several workers, which voids an ensemble's certificate; choose one like iid");
      }
      IntStream.of(own.shard()).forEach(taken::set);
    }
    if (experiment instanceof Federated sites) {
      List<String> contents =
          sites.rehearsed().stream().map(site -> site.train().fingerprint().contents()).toList();
      for (int seat = 0; seat < contents.size(); seat++) {
        int first = contents.indexOf(contents.get(seat));
        if (first < seat) {
          throw Flags.SITE_DATA.refusal(
              "sites %d and %d have the same examples, which voids an ensemble's certificate; give them once"
                  .formatted(first, seat));
        }
      }
    }
  }

  /** Returns what the certificates rest on, and adds it to the run's notes. */
  static Optional<String> stateCondition(TrainerParts parts) {
    Dataset train = parts.experiment().train();
    List<SharedChoice> open =
        new ArrayList<>(
            CertificateCondition.openChoices(train, parts.config().population().declared()));
    if (train.rowSources().isPresent() && parts.hasTemporarySchema()) {
      // The schema of the initial weights was adapted to all rows
      open.add(0, SharedChoice.SCHEMA);
    }
    Optional<String> condition = CertificateCondition.of(open);
    if (condition.isPresent()) {
      String line =
          "all certified scores and answers, and the exact floor, hold only if %s; %s"
              .formatted(condition.get(), CertificateCondition.remedy(open));
      parts.notes().put(CertificateCondition.TOPIC, line);
    }
    return condition;
  }

  /** Names the classes that fewer than 2f + 1 workers know. */
  static Optional<String> unprotectedClasses(
      Experiment experiment, Assignments assignments, int f) {
    if (!(experiment.schema().label() instanceof Label.Classes classes)) {
      return Optional.empty();
    }
    int[] knowing = new int[classes.names().size()];
    for (Assignment own : assignments.byWorker().values()) {
      int[] examples = new int[knowing.length];
      IntStream.of(own.shard())
          .forEach(index -> examples[(int) experiment.train().target(index)]++);
      Arrays.setAll(knowing, k -> knowing[k] + (examples[k] >= KNOWN ? 1 : 0));
    }
    List<String> few =
        IntStream.range(0, knowing.length)
            .filter(k -> knowing[k] <= 2 * f)
            .mapToObj(
                k -> "\"%s\" (%d)".formatted(Escape.excerpt(classes.names().get(k)), knowing[k]))
            .toList();
    return few.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "too few workers know these classes to protect them: %s; with f = %d, a class needs at least %d workers that have %d of its examples"
                .formatted(
                    Phrases.firstFew(few, NAMED_CLASSES, name -> name), f, 2 * f + 1, KNOWN));
  }
}
