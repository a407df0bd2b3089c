package dev.garrison.runner.scenarios;

import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.util.List;

/** Runs the program. */
public final class Runs {
  private Runs() {}

  /** Inside the test's process. */
  public static Outcome run(String... words) {
    return run(new StopSignal(), words);
  }

  public static Outcome run(List<String> words) {
    return run(words.toArray(String[]::new));
  }

  public static Outcome run(StopSignal stop, String... words) {
    return Outcome.of(() -> Main.run(stop, words));
  }

  /** In a process of its own. */
  public static RunningProgram start(List<String> words) throws IOException {
    return start(List.of(), words);
  }

  /**
   * In a process of its own.
   *
   * @param starter a command that becomes the one behind it, like nohup
   */
  public static RunningProgram start(List<String> starter, List<String> words) throws IOException {
    ProcessBuilder builder = OwnJvm.brief(Main.class, words.toArray(String[]::new));
    builder.command().addAll(0, starter);
    return new RunningProgram(builder);
  }
}
