package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.CLUSTER;
import static dev.garrison.deploy.DeployOptions.DEPLOY;
import static dev.garrison.deploy.DeployOptions.ENV;
import static dev.garrison.deploy.DeployOptions.ID;
import static dev.garrison.deploy.DeployOptions.INSECURE;
import static dev.garrison.deploy.DeployOptions.LAUNCHER;
import static dev.garrison.deploy.DeployOptions.MPI;
import static dev.garrison.deploy.DeployOptions.OMIT;
import static dev.garrison.deploy.DeployOptions.PLUGINS;
import static dev.garrison.deploy.DeployOptions.PS_JOB_NAME;
import static dev.garrison.deploy.DeployOptions.RUNNER;
import static dev.garrison.deploy.DeployOptions.UDP;

import com.google.common.io.Closer;
import com.google.common.primitives.Longs;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.deploy.launchers.MpirunLauncher;
import dev.garrison.deploy.launchers.ShieldedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Runs {@code --runner} as one MPI job with a rank for each node. This machine has rank 0. One
 * thread.
 */
record MpiCommand(DeployRequest request, MpirunLauncher mpirun) implements Command {
  /**
   * mpirun with recovery ends with 0 whatever the ranks do, so rank 0 writes its status to a file.
   */
  private static final String RANK =
      "\"$@\"; s=$?; [ \"${OMPI_COMM_WORLD_RANK:-$PMI_RANK}\" != 0 ] || echo $s >\"$0\"; exit $s";

  /** The runner gives itself a minute after the end of its input. Then mpirun is told to abort. */
  private static final int END_SECONDS = 75;

  /**
   * @throws UserException for options that do not go with one MPI job
   */
  static MpiCommand read(
      OptionValues arguments, Map<String, String> environment, Closer resources) {
    if (!RUNNER.isGiven(arguments)) {
      throw MPI.refusal("all ranks start at once; say what they train with --runner");
    }
    Command.refuseOthers(
        arguments,
        MPI,
        CLUSTER,
        DEPLOY,
        ID,
        OMIT,
        PS_JOB_NAME,
        RUNNER,
        UDP,
        INSECURE,
        LAUNCHER,
        ENV,
        PLUGINS);
    DeployRequest request = DeployRequest.read(arguments, environment, resources);
    if (request.hosts().launcher() instanceof MpirunLauncher mpirun) {
      return new MpiCommand(request, mpirun);
    }
    throw LAUNCHER.refusal(
        "--MPI needs mpirun; under Slurm, run srun --mpi=pmi2 garrison task --MPI");
  }

  @Override
  public int run(CompletableFuture<Integer> signal, Path home)
      throws IOException, InterruptedException {
    request.checkRun();
    List<String> hosts = new ArrayList<>(List.of("localhost"));
    String workers = request.runnerOption("wk-job-name").orElse("workers");
    request.roster().spec().job(workers).forEach(node -> hosts.add(node.getHost()));
    try (ScratchFolder folder = ScratchFolder.create()) {
      Path status = folder.path().resolve("status");
      List<String> words = new ArrayList<>(mpirun.job(hosts));
      words.addAll(List.of("/bin/sh", "-c", RANK, status.toString(), "env"));
      request.hosts().environment().forEach((name, value) -> words.add(name + "=" + value));
      words.add(home.resolve("bin/garrison-task").toString());
      words.addAll(request.runner().orElseThrow());
      words.add("--end-with-stdin");
      try (RunnerProcess job = RunnerProcess.start(ShieldedProcess.apart(words))) {
        CompletableFuture.anyOf(job.ended(), signal).join();
        job.endInput();
        job.awaitEnd(Duration.ofSeconds(END_SECONDS));
        int ended = job.stop();
        int server =
            Files.exists(status)
                ? Integer.parseInt(Files.readString(status).strip())
                : Math.max(1, ended);
        if (server != RunnerProcess.TERMINATED || !signal.isDone()) {
          return server;
        }
        return isEndless() ? 0 : signal.join();
      }
    }
  }

  /** Rank 0 reports every stop as SIGTERM, also that of a run without a length. */
  private boolean isEndless() {
    return request
        .runnerOption("max-step")
        .or(() -> request.runnerOption("max-steps"))
        .map(Longs::tryParse)
        .filter(steps -> steps <= 0)
        .isPresent();
  }
}
