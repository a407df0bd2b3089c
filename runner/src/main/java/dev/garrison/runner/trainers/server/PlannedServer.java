package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.SignAggregator;
import dev.garrison.aggregators.Weights;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.config.Rounds;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.Adversary;
import dev.garrison.runner.trainers.parts.RowCounts;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The second phase of a parameter server: everything that depends on the data.
 *
 * @param weights the workers' weights at the first step
 */
record PlannedServer(
    WorkerPlan plan, Weights weights, Defence defence, Optional<Adversary> adversary) {

  /** Loads the data, assigns them to the workers, and builds the defence and the adversary. */
  static PlannedServer load(TrainerParts parts, CheckedServer checked) {
    RunConfig config = parts.sending();
    Cohort cohort = checked.cohort();
    WorkerPlan plan = new WorkerPlan(parts, checked.participation());
    Experiment experiment = parts.experiment();
    Audit.checkConditions(
        config, parts.copies(), plan.forgingAttack().isPresent(), plan.settings().momentum());

    Rounds rounds = config.rounds();
    Weights weights =
        rounds.weighted() ? weights(experiment, plan, rounds, cohort) : Weights.equal();
    Supplier<Defence> newDefence =
        () -> CheckedServer.defence(parts, checked.view(), cohort, weights);
    Defence defence = checked.unweighted().orElseGet(newDefence);
    if (rounds.weighted()) {
      defence.check(parts.registry(), config);
    }
    UnusedOptions.refuse(config, sendsVotes(checked.codec(), defence, plan));

    Optional<Adversary> adversary =
        plan.adversary(
            cohort,
            () -> new KnownDefence(defence.rehearsed(), () -> newDefence.get().rehearsed()),
            checked.codec().codec());
    return new PlannedServer(plan, weights, defence, adversary);
  }

  /** Whether the server can send the change of the parameters instead of all parameters. */
  static boolean sendsVotes(ChosenCodec codec, Defence defence, WorkerPlan plan) {
    return codec.codec().packsSigns()
        && defence.pipeline() instanceof SignAggregator
        && plan.optimizer().signStep(1).isPresent();
  }

  private static Weights weights(
      Experiment experiment, WorkerPlan plan, Rounds rounds, Cohort cohort) {
    if (experiment instanceof Federated && rounds.weightCap().isPresent()) {
      return Weights.of(
          ClaimedWeights.of(
              plan.assignments().weights(),
              rounds.weightCap().getAsLong(),
              cohort,
              IntStream.range(0, plan.settings().count()).toArray()));
    }
    Assignments assignments = plan.assignments();
    RowCounts counts = new RowCounts(experiment.train(), assignments, cohort.f());
    if (counts.areClaims()) {
      return Weights.of(
          ClaimedWeights.ofShards(
              assignments.weights(),
              Math.min(counts.cap(), rounds.weightCap().orElse(Long.MAX_VALUE)),
              cohort));
    }
    Weights examples = Weights.of(assignments.weights());
    return rounds.weightCap().isPresent()
        ? examples.capped(rounds.weightCap().getAsLong())
        : examples;
  }
}
