package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.redundancy.Decode;
import dev.garrison.aggregators.redundancy.Vote;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.SamplingRisk;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.optimizers.Distsgd;
import dev.garrison.runner.optimizers.Momentum;
import dev.garrison.runner.optimizers.Sgd;
import dev.garrison.runner.optimizers.Sgdw;
import dev.garrison.runner.trainers.parts.DatagramLoss;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.stream.Stream;

/** Warns of a parameter server's configuration that works but may not be intended. */
final class ServerWarnings {

  /** Arguments that are lengths of a proposal. */
  private static final ImmutableSet<String> LENGTHS = ImmutableSet.of("tau", "threshold", "std");

  private ServerWarnings() {}

  /** Warnings of lengths that were chosen for gradients, where workers send something else. */
  private static ImmutableList<String> lengths(RunConfig config) {
    if (config.rounds().localSteps() == 0) {
      return ImmutableList.of();
    }
    return Stream.of(
            config.preAggregators().stream(),
            Stream.of(config.aggregator()),
            config.attack().stream(),
            config.localAttack().stream())
        .flatMap(specs -> specs)
        .flatMap(
            spec ->
                Sets.intersection(LENGTHS, spec.args().keySet()).stream()
                    .map(
                        name ->
                            ("%s,%s:%s is a length: with --local-steps a proposal is about as long"
                                    + " as %d gradients times --local-learning-rate")
                                .formatted(
                                    spec.name(),
                                    name,
                                    spec.args().get(name),
                                    config.rounds().localSteps())))
        .collect(ImmutableList.toImmutableList());
  }

  /** All warnings. None of them keeps the run from starting. */
  static ImmutableList<String> of(
      PluginRegistry registry, RunConfig config, ServerComponents parts) {
    ImmutableList.Builder<String> warnings = ImmutableList.builder();
    WorkerRoles population = config.population();
    if (2L * population.declared() >= population.workers()
        && !RunRules.asks(registry, config.aggregator(), TrustedGradient.class)) {
      warnings.add(
          ("--nb-decl-byz-workers %d is half of --nb-workers %d or more: no rule can stand that"
                  + " without data of its own, as fltrust and zeno have")
              .formatted(population.declared(), population.workers()));
    }
    parts.plan.undeclaredWarning().ifPresent(warnings::add);
    SamplingRisk.warning(config).ifPresent(warnings::add);
    if (parts.pool.isRemote() && parts.codec.codec().packsSigns() && !parts.sendsVotes()) {
      warnings.add(
          "--codec sign: only what the workers send is short; parameters go back in full unless the"
              + " rule votes (majority-vote, no --pre-aggregators) and the optimizer moves by signs"
              + " (signum, signsgd, sgd, distsgd)");
    }
    if (!parts.settings.batches().isEmpty()
        && parts.defence.parts().values().stream().noneMatch(Vote.class::isInstance)) {
      warnings.add(
          "--assignment %s: several workers compute the same, and nobody compares it; give"
                  .formatted(config.assignment())
              + " --pre-aggregators vote");
    }
    if (!parts.settings.code().isEmpty()
        && !RunRules.properties(registry, config).keepsOutliers()
        && parts.defence.parts().values().stream().noneMatch(Decode.class::isInstance)) {
      warnings.add(
          "--assignment %s: the workers' rows are coded, and --aggregator %s takes them for gradients;"
                  .formatted(config.assignment(), config.aggregator().name())
              + " give --aggregator decode");
    }
    if (config.rounds().localSteps() > 0
        && registry.isOneOf(
            config.optimizer(), Sgd.class, Sgdw.class, Momentum.class, Distsgd.class)
        && parts.plan.learningRate().at(0) == 0.001f) {
      warnings.add(
          "--local-steps: workers send differences of models, of which the server's rate 0.001 applies next to nothing; give --lr 1");
    }
    // A lost sign abstains
    if (!parts.codec.codec().packsSigns()) {
      DatagramLoss.warning(registry, config).ifPresent(warnings::add);
    }
    parts.memoryWarning.ifPresent(warnings::add);
    // A user's own client chooses its batches and its steps
    if (!ComputedInPython.hasClient(parts.experiment.model())) {
      if (!(parts.pool instanceof SeatedPool)) {
        parts.plan.repeatsWarning().ifPresent(warnings::add);
      }
      warnings.addAll(lengths(config));
    }
    return warnings
        .addAll(
            RunRules.warnings(
                config, parts.defence.parts().get("aggregator"), parts.defence.cohort()))
        .build();
  }
}
