package dev.garrison.runner;

import dev.garrison.core.cli.Arguments;
import dev.garrison.runner.cli.ResumeWords;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.shortform.TypedNames;
import dev.garrison.runner.trainers.StopSignal;
import java.util.List;
import java.util.Optional;

/** {@code garrison resume}: goes on with the run in a folder. Its exit status is the runner's. */
public final class Resume extends ConsoleProgram {
  private Resume() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] args) throws InterruptedException {
    exit(() -> run(StopSignal.install(), args));
  }

  /** Runs the program without ending the process; returns the exit status. */
  static int run(StopSignal stop, String... words) throws InterruptedException {
    return TypedNames.<InterruptedException>run(
        words, () -> resume(stop, ResumeWords.parse(words)));
  }

  static int resume(StopSignal stop, Arguments given) throws InterruptedException {
    if (given.has("help")) {
      System.out.print(ResumeWords.help(Terminal.pageWidth()));
      return 0;
    }
    Optional<List<String>> words = ResumeWords.expand(given);
    return words.isPresent() ? Main.run(stop, words.get().toArray(String[]::new)) : 0;
  }
}
