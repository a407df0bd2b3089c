package dev.garrison.compare.redteam;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.shortform.TypedNames;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import java.util.Optional;

/**
 * {@code bin/redteam}: every attack against one defence. Exit status 0; 1 if the worst final score
 * misses {@code --require}, an attack exceeds {@code --max-attack-success}, or the machine failed;
 * 2 for a user error; 130 if a signal arrived before all runs were done.
 */
public final class RedTeam extends ConsoleProgram {
  /** How much of a red team's work is done. */
  public enum Extent {
    /** Refuses what cannot run, and writes nothing. */
    CHECK,
    /** Makes the defence's own runs, without controls, rivals or a report. */
    TRIALS,
    /** Does all of it. */
    WHOLE
  }

  private RedTeam() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) {
    exit(() -> run(StopSignal.install(), words));
  }

  /** Runs the whole program without ending the process; returns the exit status. */
  public static int run(StopSignal stop, String... words) {
    return runPart(Extent.WHOLE, stop, words);
  }

  /** Runs a part of the program; returns the exit status. */
  public static int runPart(Extent extent, StopSignal stop, String... words) {
    return TypedNames.run(
        words,
        () -> {
          Optional<RedTeamRequest> request = RedTeamRequest.parse(words);
          if (request.isEmpty()) {
            System.out.print(RedTeamOptions.SYNTAX.help(Terminal.pageWidth()));
            return 0;
          }
          try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, request.get().plugins())) {
            return new Campaign(request.get(), registry, stop, words).run(extent);
          } catch (RunFailedException e) {
            System.err.print(e.details());
            throw e;
          }
        });
  }
}
