package dev.garrison.compare.redteam;

import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.ConsoleLog;
import dev.garrison.runner.process.EndOfInput;
import dev.garrison.runner.process.EndSignals;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Path;

/** The program of a red team's processes on its own machine. They have nothing to save. */
public final class TrialProcess {
  static {
    ConsoleLog.select();
  }

  private TrialProcess() {}

  /**
   * Makes the runs of a list. The end of standard input ends the process at once.
   *
   * @param words {@code work LIST}, as for {@code bin/sweep}
   */
  public static void main(String[] words) throws InterruptedException {
    // A terminal or a batch system signals all processes, and the red team decides what to do
    EndSignals.handle(status -> {});
    EndSignals.ignoreWarnings();
    // While TensorFlow's threads work, only a halt ends the process safely
    EndOfInput.watch(() -> Runtime.getRuntime().halt(0));
    Runtime.getRuntime().halt(Program.run(() -> work(words)));
  }

  private static int work(String... words) throws IOException {
    if (words.length < 2 || !words[0].equals("work")) {
      throw new UserException("expected work LIST; garrison redteam starts this program by itself");
    }
    new SweepWorker(new StopSignal()).work(Path.of(words[1]), Integer.MAX_VALUE);
    return 0;
  }
}
