package dev.garrison.compare.redteam;

import dev.garrison.compare.sweep.store.KeptProcesses;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.EndOfInput;
import dev.garrison.runner.process.EndSignals;
import dev.garrison.runner.process.Halt;
import dev.garrison.runner.trainers.StopSignal;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/** The program of a red team's processes on its own machine. They have nothing to save. */
public final class TrialProcess extends ConsoleProgram {
  private TrialProcess() {}

  /**
   * Makes the runs of a list. The end of standard input ends the process at once.
   *
   * @param words {@code work LIST}, as for {@code bin/sweep}, or the argument of {@link
   *     KeptProcesses}
   */
  public static void main(String[] words) {
    work(words, "garrison redteam", SweepWorker::new);
  }

  /**
   * Has a worker go through the list that the words name, and ends the process.
   *
   * @param starter the program that starts such processes, for a message
   */
  public static void work(
      String[] words, String starter, Function<StopSignal, SweepWorker> worker) {
    // A terminal or a batch system signals all processes, and the starter decides what to do
    EndSignals.handle(status -> {});
    EndSignals.ignoreWarnings();
    Runnable halt = () -> Halt.now(0);
    int status =
        Program.run(() -> {
          Iterator<Path> lists;
          if (List.of(words).equals(List.of(KeptProcesses.ARGUMENT))) {
            lists = KeptProcesses.lists(halt);
          } else if (words.length >= 2 && words[0].equals("work")) {
            EndOfInput.watch(halt);
            lists = List.of(Path.of(words[1])).iterator();
          } else {
            throw new UserException(
                "expected work LIST; " + starter + " starts this program by itself");
          }
          worker.apply(new StopSignal()).work(lists, Integer.MAX_VALUE);
          return 0;
        });
    Halt.now(status);
  }
}
