package dev.garrison.tools.evaluate;

import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.trainers.StopSignal;
import java.util.function.Consumer;

/**
 * {@code bin/evaluate}. Exit status 0 if all is evaluated or it was asked to stop, 1 if the machine
 * failed, 2 for a user error.
 */
public final class Evaluate extends ConsoleProgram {
  private Evaluate() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(StopSignal.install(), words));
  }

  /** Runs the whole program without ending the process; returns the exit status. */
  static int run(StopSignal stop, String... words) throws InterruptedException {
    return EvaluateRequest.SYNTAX.run(
        words,
        given -> {
          EvaluateRequest request = EvaluateRequest.of(given);
          Consumer<Scores> report =
              scores -> {
                System.out.println(scores.line());
                request.csv().ifPresent(scores::appendTo);
              };
          try (Follower follower = new Follower(request, stop, report)) {
            follower.follow();
          }
          return 0;
        });
  }
}
