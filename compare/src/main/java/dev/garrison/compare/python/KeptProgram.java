package dev.garrison.compare.python;

import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.compare.redteam.CompareDefences;
import dev.garrison.compare.redteam.RedTeam;
import dev.garrison.compare.redteam.TuneDefences;
import dev.garrison.compare.sweep.Sweep;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs the commands that {@code kept_program.py} sends, one after the other. A grid has many short
 * red teams, and a new JVM for each would take longer than their runs.
 */
public final class KeptProgram extends ConsoleProgram {
  /** Ends a command's output on each of the two streams, as a line's last character. */
  private static final String END_OF_OUTPUT = "\u0004";

  private KeptProgram() {}

  /** Serves until Python sends an empty command. It takes no options. */
  public static void main(String[] args) throws InterruptedException {
    exit(() -> serve(StopSignal.install()));
  }

  private static int serve(StopSignal stop) throws InterruptedException {
    // Each command has its own, since a signal keeps all that ever waited for it
    AtomicReference<StopSignal> current = new AtomicReference<>(new StopSignal());
    stop.whenAsked(() -> current.get().ask());
    PythonCaller python = PythonCaller.current();
    while (true) {
      String[] command = python.call(KeptProgram::readCommand);
      if (command.length == 0) {
        return 0;
      }
      current.set(new StopSignal());
      if (stop.isAsked()) {
        current.get().ask();
      }
      int status = run(command[0], current.get(), Arrays.copyOfRange(command, 1, command.length));
      if (python.hasFailed()) {
        return status;
      }
      python.forgetTask();
      System.out.println(END_OF_OUTPUT);
      System.err.println(END_OF_OUTPUT);
      python.call(connection -> {
        connection.writeText("ended");
        connection.writeInts(status);
        connection.flush();
        return status;
      });
    }
  }

  private static String[] readCommand(PythonConnection python) throws IOException {
    String[] words = new String[python.readInt()];
    for (int k = 0; k < words.length; k++) {
      words[k] = python.readText();
    }
    return words;
  }

  private static int run(String verb, StopSignal stop, String... words)
      throws InterruptedException {
    return switch (verb) {
      case "check" -> RedTeam.runPart(RedTeam.Extent.CHECK, stop, words);
      case "trials" -> RedTeam.runPart(RedTeam.Extent.TRIALS, stop, words);
      case "redteam" -> RedTeam.run(stop, words);
      case "tune" -> TuneDefences.run(words);
      case "tables" -> CompareDefences.run(words);
      case "sweep" -> Sweep.run(stop, words);
      default -> throw new IllegalArgumentException("unknown command " + verb);
    };
  }
}
