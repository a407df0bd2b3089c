package dev.garrison.results.suspects;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.results.records.MeasuredSteps;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.ProposalStatsFile;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.trainers.StepListener;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.MeasuringTrainer;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.transport.InProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Trains without evaluations, checkpoints or figures, so that hundreds of runs are affordable. */
public final class MeasuredRun {
  private static final PluginRegistry REGISTRY = PluginRegistry.load(Kinds.ALL, List.of());

  private MeasuredRun() {}

  public static RunConfig config(String command) {
    return ((Request.Run) Request.parse((command + " --checkpoint-dir -").split(" +", -1)).action())
        .config();
  }

  /** The rows that a run would record. Nothing is written to the folder. */
  public static ProposalStatsFile record(Path folder, String command, int steps)
      throws IOException {
    RunConfig asked = config(command);
    RunConfig config =
        DefenceSpec.isLeftOpen(asked.options())
            ? Recommendation.of(REGISTRY, asked.options()).applyTo(asked)
            : asked;
    ProposalStatsFile file = new ProposalStatsFile(folder, 0);
    try (TrainerParts parts =
            new TrainerParts(REGISTRY, config, new InProcess(config), new StopSignal());
        Trainer trainer =
            REGISTRY.create(
                Trainer.KIND, config.trainer(), Bindings.none().with(TrainerParts.class, parts))) {
      Seed seed = config.numerics().seed();
      trainer.initialize(parts.replica().initialParameters(seed));
      MeasuredSteps measured =
          new MeasuredSteps(
              seed, (long) config.population().workers() * parts.replica().dimension());
      StepListener listener =
          (report, details) -> {
            if (measured.next(report.step(), report.skipped() ? 0 : report.gradientNorm())) {
              ((MeasuringTrainer) trainer).measure(report).forEach(file::add);
            }
            return true;
          };
      while (trainer.step() < steps) {
        trainer.advance(listener);
      }
    }
    return file;
  }

  /** The findings in a run's rows, by worker. */
  public static ListMultimap<Integer, Finding> findings(List<ProposalStats> rows) {
    return findings(rows, new Inequality(false, false, false));
  }

  public static ListMultimap<Integer, Finding> findings(
      List<ProposalStats> rows, Inequality inequality) {
    long steps = rows.stream().mapToLong(ProposalStats::last).max().orElse(0);
    ProposalEvidence evidence = new ProposalEvidence(rows, steps, inequality);
    ListMultimap<Integer, Finding> found = LinkedListMultimap.create();
    rows.stream()
        .collect(Collectors.groupingBy(ProposalStats::worker))
        .forEach((worker, own) -> {
          found.putAll(worker, evidence.about(own));
          evidence.nonFinite(own).ifPresent(finding -> found.put(worker, finding));
        });
    return found;
  }

  /** The workers that look faulty. */
  public static Set<Integer> faulty(ListMultimap<Integer, Finding> found) {
    return found.entries().stream()
        .filter(one -> one.getValue().concern().isFault())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }
}
