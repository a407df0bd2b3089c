package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.aggregators.LongSearch;
import dev.garrison.cluster.internal.SeatedPool;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of a parameter server's configuration that works but may not be intended. */
final class ServerWarnings {
  /** Warns of rules that may take more than this many seconds for one step. */
  private static final double LONG = 60;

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

  private static String duration(double seconds) {
    double hours = seconds / 3600;
    if (hours < 1) {
      return Math.round(seconds / 60) + " min";
    }
    return hours < 48 ? Math.round(hours) + " hours" : "%.3g days".formatted(hours / 24);
  }

  /** A warning if no worker has enough examples for a batch. */
  private static Optional<String> repeats(ServerComponents parts) {
    int computing = parts.settings.count() - parts.settings.silent().size();
    if (parts.pool instanceof SeatedPool
        || parts.experiment.batchSize() <= parts.experiment.train().size() / computing) {
      // Some worker has at least the mean, and assigning millions of examples would take long
      return Optional.empty();
    }
    int most =
        parts.assignments().byWorker().values().stream()
            .mapToInt(assignment -> assignment.shard().length)
            .max()
            .orElse(0);
    return parts.experiment.batchSize() <= most
        ? Optional.empty()
        : Optional.of(
            "batch-size %d: no %s has more than %d examples, so they repeat within a batch; take a smaller one"
                .formatted(
                    parts.experiment.batchSize(),
                    parts.settings.batches().isEmpty() ? "worker" : "batch's share",
                    most));
  }

  private static String attacked(int real, int local) {
    return Stream.of(
            real == 0 ? "" : "--nb-real-byz-workers " + real,
            local == 0 ? "" : "--nb-local-byz-workers " + local)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" and "));
  }

  /** All warnings. None of them keeps the run from starting. */
  static ImmutableList<String> of(RunConfig config, ServerComponents parts) {
    ImmutableList.Builder<String> warnings = ImmutableList.builder();
    WorkerRoles population = config.population();
    int real = population.faulty().size();
    int local = population.local().size();
    if (2L * population.declared() >= population.workers()) {
      warnings.add(
          ("--nb-decl-byz-workers %d is half of --nb-workers %d or more: no rule can stand that"
                  + " without data of its own, as fltrust has")
              .formatted(population.declared(), population.workers()));
    }
    if (real > population.declared()) {
      warnings.add(
          "%s is more than --nb-decl-byz-workers %d: the rule is not told the truth"
              .formatted(attacked(real - local, local), population.declared()));
    }
    if (parts.pool.isRemote() && parts.codec.codec().packsSigns() && !parts.sendsVotes()) {
      warnings.add(
          "--codec sign: only what the workers send is short; parameters go back in full unless the"
              + " rule votes (majority-vote, no --pre-aggregators) and the optimizer moves by signs"
              + " (signum, signsgd, sgd, distsgd)");
    }
    if (!parts.settings.batches().isEmpty()
        && config.preAggregators().stream().noneMatch(spec -> spec.name().equals("vote"))) {
      warnings.add(
          "--assignment %s: several workers compute the same, and nobody compares it; give"
                  .formatted(config.assignment())
              + " --pre-aggregators vote");
    }
    if (!parts.settings.code().isEmpty()
        && !List.of("decode", "average").contains(config.aggregator().name())) {
      warnings.add(
          "--assignment %s: the workers' rows are coded, and --aggregator %s takes them for gradients;"
                  .formatted(config.assignment(), config.aggregator().name())
              + " give --aggregator decode");
    }
    parts.memoryWarning.ifPresent(warnings::add);
    repeats(parts).ifPresent(warnings::add);
    warnings.addAll(lengths(config));
    if (parts.defence.parts().get("aggregator") instanceof LongSearch rule
        && rule.longestSeconds() > LONG) {
      warnings.add(
          ("--aggregator %s: with n=%d and f=%d, a step may take it up to %s; --max-wait TIME ends"
                  + " a run where it does")
              .formatted(
                  config.aggregator().name(),
                  population.workers(),
                  population.declared(),
                  duration(rule.longestSeconds())));
    }
    return warnings.build();
  }
}
