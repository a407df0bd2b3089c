package dev.garrison.compare.advise;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.shortform.TypedNames;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * {@code garrison advise}: ranks defences on the user's data, and prints a command for the best.
 */
public final class Advise extends ConsoleProgram {
  private Advise() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) {
    exit(() ->
        runBy(
            StopSignal.install(),
            () -> ManagementFactory.getRuntimeMXBean().getUptime() / 1e3,
            words));
  }

  /** Runs the program with a budget that starts now, and returns its status. */
  public static int run(StopSignal stop, String... words) {
    long start = System.nanoTime();
    return runBy(stop, () -> (System.nanoTime() - start) / 1e9, words);
  }

  private static int runBy(StopSignal stop, DoubleSupplier seconds, String[] words) {
    return TypedNames.run(
        words,
        () ->
            AdviceOptions.SYNTAX.helpOr(
                Arguments.parse(AdviceOptions.all(), AdviceOptions.inFullForm(words)),
                given -> advise(AdviceOptions.of(given), seconds, stop)));
  }

  private static int advise(AdviceOptions options, DoubleSupplier seconds, StopSignal stop)
      throws IOException {

    try (PluginRegistry registry =
        PluginRegistry.load(Kinds.ALL, RunConfig.plugins(options.training()))) {
      return advise(
          new Preset(options, registry, stop), new BudgetedRuns(options, seconds, stop), stop);
    }
  }

  private static int advise(Preset preset, BudgetedRuns runs, StopSignal stop) throws IOException {
    preset.calibrate(runs);
    preset.chooseBackdoor(runs);
    Race race = new Race(preset.candidates(), preset.attacks(), preset.metric(), preset.options());
    Control control = new Control(preset.track(runs, 1));
    race.run(control, runs::affordable);
    List<Standing> ranking = race.ranking();
    if (ranking.isEmpty() && !stop.isAsked()) {
      throw AdviceOptions.tooShort("it ended before each defence had met an attack");
    }
    System.out.print(
        ranking.isEmpty()
            ? "interrupted before there was a ranking\n"
            : new Advice(
                    preset, ranking, control, runs.warnings(), race.isCutShort(), stop.isAsked())
                .text());
    if (stop.isAsked()) {
      return Program.INTERRUPTED;
    }
    return ranking.get(0).passes(preset.options().maxSuccess()) && !ranking.get(0).learnsNothing()
        ? 0
        : 1;
  }
}
