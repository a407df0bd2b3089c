package dev.garrison.compare.leaderboard;

import dev.garrison.attacks.Attack;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Program;
import dev.garrison.experiments.datasets.MnistFiles;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.shortform.TypedNames;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** {@code garrison reproduce leaderboard}: ranks defences, or tries an attack on the best. */
public final class Leaderboard extends ConsoleProgram {
  private Leaderboard() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] args) {
    exit(() -> run(StopSignal.install(), args));
  }

  static int run(StopSignal stop, String... words) {
    return TypedNames.run(
        words,
        () ->
            LeaderboardOptions.SYNTAX.helpOr(
                LeaderboardOptions.SYNTAX.parse(words),
                given -> run(LeaderboardOptions.of(given), stop)));
  }

  private static int run(LeaderboardOptions options, StopSignal stop) throws IOException {

    try (PluginRegistry registry =
        PluginRegistry.load(Kinds.ALL, RunConfig.plugins(options.plugins()))) {
      rank(options, registry, stop);
      return 0;
    } catch (CancellationException e) {
      System.err.println("stopped before there was a ranking");
      return Program.INTERRUPTED;
    }
  }

  private static void rank(LeaderboardOptions options, PluginRegistry registry, StopSignal stop)
      throws IOException {
    Optional<Entry> own =
        options.chain().isEmpty()
            ? Optional.empty()
            : Optional.of(Entry.of(options.chain(), registry, options.plugins()));
    // Refuses an unknown attack before any data are read
    options
        .attack()
        .ifPresent(attack -> registry.describe(Attack.KIND, PluginSpec.parse(attack).name()));

    // Without its data, every defence would seem to refuse a setting
    MnistFiles.ofFashion().load(Optional.empty());
    new MnistFiles().load(Optional.empty());
    LeaderboardCommand command = new LeaderboardCommand(options, registry, stop);
    if (options.attack().isPresent()) {
      command.challenge(options.attack().get());
    } else {
      command.rank(own);
    }
  }
}
