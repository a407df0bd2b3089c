package dev.garrison.runner.trainers.parts;

import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.cluster.Assignments;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.tensors.NamedTensors;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.PrivacyRequest;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.BitSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** What the ε of {@code --privacy} assumes about a run. */
final class PrivacyConditions {
  private static final Logger LOG = LogManager.getLogger();

  private PrivacyConditions() {}

  /** Refuses what would use examples beside their private gradients, or more often. */
  static void check(TrainerParts parts, Supplier<Assignments> assignments) {
    RunConfig config = parts.config();
    if (parts.copies().replication() > 1 || !parts.copies().code().isEmpty()) {
      throw PrivacyRequest.uncovered(Flags.ASSIGNMENT, "gives an example to several workers");
    }
    Experiment experiment = parts.experiment();
    if (experiment.partition().order() != BatchOrder.SHUFFLED) {
      throw PrivacyRequest.uncovered(Flags.PARTITION, "this one has its own way to draw batches");
    }
    if (!config.isFederated()
        && config.isServed()
        && RunRules.asks(parts.registry(), config.aggregator(), TrustedGradient.class)) {
      throw PrivacyRequest.uncovered(
          Flags.AGGREGATOR, config.aggregator().name() + " uses training examples without noise");
    }
    checkModel(parts);
    if (config.sites().isEmpty()) {
      checkShards(assignments.get(), config.privacy().orElseThrow().rate(), experiment.batchSize());
    } else if (experiment instanceof Federated sites && sites.serverData().isEmpty()) {
      LOG.info(
          "--privacy: sites send no loss or score, so this run has none{}",
          sites.recipe().isPresent() ? "; --test-data scores it at the server" : "");
    }
  }

  private static void checkModel(TrainerParts parts) {
    Replica replica = parts.replica();
    if (!(parts.experiment().model() instanceof Graphless)) {
      try (GradientComputer lane = replica.lane(parts.experiment().batchSize())) {
        lane.requireClipping();
      } catch (UserException e) {
        throw e.inOption(Flags.PRIVACY.name());
      }
    } else if (replica.stateSize() > 0 && parts.experiment().model() instanceof NamedTensors) {
      LOG.warn(
          "--privacy: the model's running statistics and other buffers keep their initial values{}; sites must call eval() on batch normalization",
          parts.config().isGiven(Flags.STATE_AGGREGATOR)
              ? ", so --state-aggregator is ignored"
              : "");
    } else if (replica.stateSize() > 0) {
      throw Flags.PRIVACY.refusal(
          "does not cover running statistics, like those of batch normalization; take a model without them");
    }
  }

  private static void checkShards(Assignments all, double rate, int batchSize) {
    BitSet distinct = new BitSet();
    all.byWorker().values().forEach(one -> IntStream.of(one.shard()).forEach(distinct::set));
    if (distinct.cardinality() < all.examples()) {
      throw PrivacyRequest.uncovered(
          Flags.PARTITION, "this one hands some examples out several times");
    }
    double expected = rate * all.examples() / all.byWorker().size();
    if (expected > 2.0 * batchSize || Math.ceil(expected) < batchSize / 2.0) {
      LOG.warn(
          "--privacy: a sample has about {} examples, but their sum is divided by --batch-size {}, which scales the learning rate; make the two similar",
          (long) Math.ceil(expected),
          batchSize);
    }
  }
}
