package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.deploy.launchers.ShieldedProcess;
import dev.garrison.runner.process.ChildJvm;
import dev.garrison.runner.process.DeployedRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The runner as a child process, on the same terminal. It stops when its standard input ends, and
 * that happens whenever this process ends, for whatever reason. One thread.
 */
public final class RunnerProcess implements AutoCloseable {
  private static final int SIGNALLED = 128;
  private static final int LAST_SIGNAL = 64;
  private static final int SIGKILL = 9;

  /** SIGHUP, SIGINT, SIGUSR1, SIGUSR2 and SIGTERM, which ask a run to end. */
  private static final ImmutableSet<Integer> REQUESTS = ImmutableSet.of(1, 2, 10, 12, 15);

  /** The status of a run that SIGTERM or the end of its input has cut short. */
  static final int TERMINATED = SIGNALLED + 15;

  private final Process process;
  private final CompletableFuture<Integer> ended;
  private boolean waits;

  private RunnerProcess(Process process) {
    this.process = process;
    this.ended = process.onExit().thenApply(RunnerProcess::status);
  }

  /** Speaks for a run that was killed, and so could not say why its log stops. */
  private static int status(Process ended) {
    int signal = ended.exitValue() - SIGNALLED;
    if (signal > 0 && signal <= LAST_SIGNAL && !REQUESTS.contains(signal)) {
      System.err.printf(
          "error: the run was killed by signal %d%s; garrison resume FOLDER goes on from its last checkpoint%n",
          signal, signal == SIGKILL ? " (SIGKILL), perhaps for lack of memory" : "");
    }
    return ended.exitValue();
  }

  /**
   * Starts the runner with the jars of this program, which are also those of the nodes, even if
   * newer ones were built since. It does nothing but load its libraries until {@link #begin}.
   */
  static RunnerProcess waiting(List<String> arguments) throws IOException {
    RunnerProcess runner =
        start(new ProcessBuilder(command(List.of(DeployedRunner.OPTION), arguments)));
    runner.waits = true;
    return runner;
  }

  /** Lets a waiting runner train. */
  void begin() {
    waits = false;
    try {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
    } catch (IOException e) {
      // It has ended or is about to, and its status says why
      process.destroy();
    }
  }

  /**
   * Starts the runner with the jars of this program, outside this process's group. mpirun kills
   * that group a second after its warning, or without one; the runner then still saves.
   *
   * @param own handed over on standard input; empty for none
   */
  public static RunnerProcess apart(List<String> arguments, Optional<Credentials> own)
      throws IOException {
    RunnerProcess runner = start(ShieldedProcess.apart(command(List.of(), arguments)));
    if (own.isPresent()) {
      own.get().write(runner.process.getOutputStream());
      runner.process.getOutputStream().flush();
    }
    return runner;
  }

  /** Starts a program that is the runner, or passes standard input on to it. */
  static RunnerProcess start(ProcessBuilder program) throws IOException {
    return new RunnerProcess(
        program
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start());
  }

  private static List<String> command(List<String> options, List<String> arguments) {
    return ChildJvm.command(
        options,
        dev.garrison.runner.Main.class,
        ImmutableList.<String>builder().addAll(arguments).add("--end-with-stdin").build());
  }

  /** Completes with the exit status. */
  public CompletableFuture<Integer> ended() {
    return ended;
  }

  /** Asks the runner to finish its step and end, and waits for that. */
  int stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
    return ended.join();
  }

  /** Waits for the end, at most for some time; returns whether it has come. */
  public boolean awaitEnd(Duration most) throws InterruptedException {
    return process.waitFor(most.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Asks the runner to end. One that never began has nothing to save, and is awaited. */
  @Override
  public void close() throws IOException {
    if (process.isAlive()) {
      endInput();
    }
    if (waits) {
      ended.join();
    }
  }

  /** Ends its standard input, which asks the runner to end. */
  public void endInput() throws IOException {
    process.getOutputStream().close();
  }
}
