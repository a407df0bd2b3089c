package dev.garrison.tools.signsgd;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import java.util.List;

/**
 * {@code bin/signsgd}. Exit status 0 if the run completed, 128 plus the number of a signal that cut
 * it short, 1 if the machine failed, 2 for a user error, 3 if the model diverged.
 */
public final class SignSgd extends ConsoleProgram {
  private SignSgd() {}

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
    return SignSgdRequest.SYNTAX.run(
        words,
        given -> {
          SignSgdRequest request = SignSgdRequest.of(given);
          request.checkDataStay();
          try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
            StudyRun run = new StudyRun(request, registry, stop);
            System.out.println(run.run());
            return run.isFinished() ? 0 : stop.status();
          }
        });
  }
}
