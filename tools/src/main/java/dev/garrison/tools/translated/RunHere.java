package dev.garrison.tools.translated;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import java.util.List;

/** Makes a run in this process, as {@code bin/runner} does. */
public final class RunHere {
  private RunHere() {}

  /**
   * Trains and prints the result.
   *
   * @param words of the program that was called
   * @return the exit status
   * @throws UserException if the run is not possible
   */
  public static int make(RunConfig run, StopSignal stop, OwnWords words) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training = Training.prepare(registry, run, stop, Terminal.width(0))) {
      return make(training);
    } catch (UserException e) {
      throw words.of(e);
    }
  }

  private static int make(Training training) {
    try {
      RunResult result = training.run();
      System.out.print(training.report(result));
      return training.status(result);
    } catch (RuntimeException | Error e) {
      training.ending().ifPresent(ending -> System.out.print(ending.report()));
      throw e;
    }
  }
}
