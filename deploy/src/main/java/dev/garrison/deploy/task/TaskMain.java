package dev.garrison.deploy.task;

import dev.garrison.cluster.mpi.MpiWorld;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.EndOfInput;
import dev.garrison.runner.process.EndSignals;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.EarlyCheck;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The program that every rank of a job runs. Rank 0 ends with the runner's status, or with 143 if
 * it was stopped.
 */
public final class TaskMain extends ConsoleProgram {
  private static final String HEADER =
      "Runs as one process of srun, mpirun or Kubernetes. Rank 0 is the parameter server,"
          + " every other rank a node. Takes the options of garrison train except --server."
          + " With TF_CONFIG, --credentials names the folder with this slot's file.\n\nFurther"
          + " options:";

  private TaskMain() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(words));
  }

  private static int run(String... words) throws IOException, InterruptedException {
    Arguments arguments =
        Arguments.parse(Request.options().addOptions(TaskRequest.OPTIONS.options()), words);
    if (OptionSet.HELP.isGiven(arguments)) {
      System.out.print(
          HelpText.of(
              Terminal.pageWidth(),
              "srun garrison task [options]",
              HEADER,
              TaskRequest.OPTIONS.options(),
              ""));
      return 0;
    }
    if (HostFlags.VERSION.isGiven(arguments)) {
      dev.garrison.runner.Main.main(new String[] {"--version"});
    }
    TaskRequest task = TaskRequest.read(arguments, System.getenv());

    // In every rank, so that none waits for another that has given up
    EarlyCheck.ofNames(task.run());
    if (task.isMpi()) {
      return overMpi(task);
    }
    StopSignal stop = StopSignal.install();
    if (HostFlags.END_WITH_STDIN.isGiven(arguments)) {
      EndOfInput.watch(stop::ask);
    }
    if (task.isServer()) {
      return new ServerTask(task, stop).run();
    }
    // The server needs its nodes to save
    EndSignals.ignoreWarnings();
    return new NodeTask(task, stop).run();
  }

  /** Nodes heed no first signal: they end when rank 0 has saved and left. */
  private static int overMpi(TaskRequest task) throws InterruptedException {
    MpiWorld world = MpiWorld.get();
    StopSignal stop = StopSignal.install();
    if (task.isServer()) {
      RankShell.watch(
          System.getenv(),
          () -> {
            stop.ask();
            world.close();
          });
      return ServerTask.reported(
          dev.garrison.runner.Main.run(stop, task.runner().toArray(String[]::new)), stop);
    }
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, task.plugins())) {
      world.serve(registry);
    }
    return 0;
  }

  /** Checks a run's options as every rank would, and returns them under their full names. */
  public static OptionValues checkOptions(List<String> args) {
    OptionValues run =
        TaskRequest.read(
                Arguments.parse(Request.options(), args.toArray(String[]::new)),
                Map.of("GARRISON_RANK", "0", "GARRISON_SIZE", "2"))
            .run();
    EarlyCheck.ofNames(run);
    return run;
  }
}
