package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Weights;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.Rounds;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.RunRules;
import dev.garrison.runner.trainers.parts.ServerView;
import java.util.Optional;

/**
 * The parts of a parameter server that can be checked without the data, so that a mistake is found
 * before any are downloaded.
 *
 * @param cohort n and f of the rows that reach the defence
 * @param view what the rules see of the server; it is attached once the server exists
 * @param unweighted the defence; empty if it takes weights, since those come from the data
 */
public record CheckedServer(
    Cohort cohort,
    ServerView view,
    Optional<Defence> unweighted,
    Participation participation,
    ChosenCodec codec) {

  static CheckedServer check(TrainerParts parts) {
    PluginRegistry registry = parts.registry();
    RunConfig config = parts.sending();
    Rounds rounds = config.rounds();
    Cohort cohort = new Cohort(rounds.participants(), rounds.declared());
    ServerView view = new ServerView();
    Optional<Defence> unweighted =
        rounds.weighted()
            ? Optional.empty()
            : Optional.of(defence(parts, view, cohort, Weights.equal()));
    Participation participation = Participation.of(config);
    ChosenCodec codec =
        RunRules.inOption(Flags.CODEC.name(), () -> ChosenCodec.of(registry, config.codec()));
    if (config.arrivals().isPresent() && codec.codec().packsSigns()) {
      throw Flags.CODEC.refusal(
          config.codec().name()
              + " does not go with --trainer asynchronous; take float32 or bfloat16");
    }
    unweighted.ifPresent(built -> built.check(registry, config));
    if (!parts.copies().code().isEmpty() && !codec.codec().isPlain()) {
      throw Flags.CODEC.refusal(
          "%s would spoil the coded rows of --assignment %s; leave it out"
              .formatted(config.codec().name(), config.assignment().name()));
    }
    return new CheckedServer(cohort, view, unweighted, participation, codec);
  }

  /** Refuses batches that do not fit into an array. */
  public static void checkBatches(Experiment experiment) {
    MemoryNeed.checkBatches(experiment);
  }

  /** Builds a new defence of the run's rules. */
  static Defence defence(TrainerParts parts, ServerView view, Cohort cohort, Weights weights) {
    return Defence.build(
        parts.registry(),
        parts.sending(),
        cohort,
        parts.copies(),
        view,
        view,
        parts.ranges(),
        weights);
  }

  /**
   * Finds the mistakes in the options of a bundled parameter server that need no data, by building
   * its defence and its codec. Other trainers are not checked.
   */
  public static void checkEarly(TrainerParts parts) {
    String name = parts.config().trainer().name();
    if (!ServerTrainer.class.isAssignableFrom(
        parts.registry().describe(Trainer.KIND, name).type())) {
      return;
    }
    CheckedServer checked = check(parts);
    if (checked.unweighted().isEmpty()) {
      defence(parts, checked.view(), checked.cohort(), Weights.equal())
          .check(parts.registry(), parts.sending());
    }
  }
}
