package dev.garrison.compare.leaderboard;

import dev.garrison.compare.redteam.TrialProcess;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.cli.Program;
import dev.garrison.core.files.Json;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.trainers.KeptModel;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;

/** The program of the leaderboard's worker processes. Each command of theirs is a whole cell. */
public final class CellProcess extends ConsoleProgram {
  private CellProcess() {}

  /**
   * Measures the cells of a list. The end of standard input ends the process at once.
   *
   * @param args {@code work LIST}, as for {@code bin/sweep}
   */
  public static void main(String[] args) {
    TrialProcess.work(args, "the leaderboard", CellProcess::worker);
  }

  /** Returns the command that measures a cell, and writes its results into a folder. */
  static List<String> command(CellJob job, Path folder) {
    return List.of(Json.COMPACT.text(job), folder.toString());
  }

  static SweepWorker worker(StopSignal stop) {
    return new SweepWorker(stop, (signal, command) -> Program.run(() -> run(command, signal)));
  }

  private static int run(List<String> command, StopSignal stop) throws IOException {
    CellJob job = Json.parse(command.get(0), CellJob.class);
    List<Path> plugins = RunConfig.plugins(OptionValues.of(job.options()));
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, plugins);
        KeptModel model = new KeptModel()) {
      new CellRuns(job, model.attachTo(registry), stop).measure().write(Path.of(command.get(1)));
      return 0;
    } catch (CancellationException stopped) {
      return Program.INTERRUPTED;
    }
  }
}
