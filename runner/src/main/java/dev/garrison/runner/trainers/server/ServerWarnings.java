package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.SignAggregator;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.aggregators.redundancy.Decode;
import dev.garrison.aggregators.redundancy.Vote;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.SamplingRisk;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.optimizers.Distsgd;
import dev.garrison.runner.optimizers.Momentum;
import dev.garrison.runner.optimizers.Sgd;
import dev.garrison.runner.optimizers.Sgdw;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.OutlierRules;
import dev.garrison.runner.trainers.parts.DatagramLoss;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.Optional;

/** Warns of a parameter server's configuration that works but may not be intended. */
final class ServerWarnings {

  private ServerWarnings() {}

  /** A rule that cuts a share of the rows ignores f, so the share must cover the liars. */
  private static Optional<String> smallShare(RunConfig config, Cohort rows, double share) {
    int cut = (int) (share * rows.n());
    int liars = Math.max(rows.f(), config.population().faulty().size());
    if (cut >= liars) {
      return Optional.empty();
    }
    return Optional.of(
        "--aggregator %s: cuts %d of the %d rows at either end, but %d may lie; raise the share, or leave it out and give --f %d"
            .formatted(config.aggregator(), cut, rows.n(), liars, liars));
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
    PluginSpec rule = config.aggregator();
    Optional<Double> share =
        OutlierRules.share(registry.describe(Aggregator.KIND, rule.name()), rule);
    if (share.isPresent()) {
      smallShare(config, parts.defence.cohort(), share.get()).ifPresent(warnings::add);
    } else {
      parts.plan.undeclaredWarning().ifPresent(warnings::add);
    }
    SamplingRisk.warning(config).ifPresent(warnings::add);
    if (config.rounds().weighted() && !RunRules.properties(registry, config).ruleTakesWeights()) {
      warnings.add(
          "--weights: ignored by %s, which counts all workers alike; give that function a parameter `weights`"
              .formatted(PythonNames.shown(rule.toString())));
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
    if (config.isGiven(HostFlags.RESYNC) && !sendsVotes(parts)) {
      warnings.add(
          "--resync: ignored: the parameters are sent in full at every step, unless with --codec sign, a"
              + " rule that votes and an optimizer that moves by signs; leave it out");
    }
    // A lost sign abstains
    if (!parts.codec.codec().packsSigns()) {
      DatagramLoss.warning(registry, config).ifPresent(warnings::add);
    }
    parts.memoryWarning.ifPresent(warnings::add);
    // A user's own client chooses its batches
    if (!ComputedInPython.hasClient(parts.experiment.model())
        && !(parts.pool instanceof SeatedPool)) {
      parts.plan.repeatsWarning().ifPresent(warnings::add);
    }
    return warnings
        .addAll(
            RunRules.warnings(
                config, parts.defence.parts().get("aggregator"), parts.defence.cohort()))
        .build();
  }

  /** Whether the server can send the change of the parameters instead of all parameters. */
  private static boolean sendsVotes(ServerComponents parts) {
    return parts.codec.codec().packsSigns()
        && parts.defence.pipeline() instanceof SignAggregator
        && parts.plan.optimizer().signStep(1).isPresent();
  }
}
