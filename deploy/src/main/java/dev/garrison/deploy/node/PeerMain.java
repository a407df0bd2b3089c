package dev.garrison.deploy.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.cluster.Waiting;
import dev.garrison.core.Failure;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.EndSignals;
import dev.garrison.runner.process.PartitionLimit;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.stream.Collectors;

/**
 * The program of a deployed node that trains without a server. It trains as soon as it is up, and
 * ends when its run does, or when it no longer hears from its deployer, which it tells how it went.
 */
public final class PeerMain extends ConsoleProgram {
  /** The longest time that a node continues after its deployer has ended. */
  public static final Duration LAST_WORDS = Duration.ofSeconds(25);

  private static final int FAILED = 1;

  private PeerMain() {}

  /**
   * Runs the program and ends the process.
   *
   * @param words the runner's
   */
  public static void main(String[] words) throws InterruptedException {
    // Only messages to the deployer may go to standard output
    PrintStream deployer = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
    System.setOut(System.err);
    EndSignals.ignoreWarnings();
    System.exit(run(deployer, words));
  }

  private static int run(PrintStream deployer, String... words) {
    StopSignal stop = new StopSignal();
    boolean up = false;
    try {
      Request request = Request.parse(words);
      Request.Run run = (Request.Run) request.action();
      if (run.config().peers().orElseThrow().credentials().isPresent()) {
        // The run reads them from standard input
        ByteArrayOutputStream own = new ByteArrayOutputStream();
        Deployer.enrol(deployer).write(own);
        System.setIn(
            new SequenceInputStream(new ByteArrayInputStream(own.toByteArray()), System.in));
      }
      try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, request.plugins());
          Training training = Training.prepare(registry, run.config(), stop, 0)) {
        deployer.println("@garrison up " + run.config().peers().get().slot());
        up = true;
        endWithDeployer(stop);
        RunResult result = training.run();
        String report = training.report(result);
        deployer.println("@garrison done " + summary(report));
      }
      return 0;
    } catch (UserException | DivergedException e) {
      deployer.println((up ? "@garrison broken " : "@garrison failed ") + e.getMessage());
      return FAILED;
    } catch (IOException | RuntimeException | Error e) {
      if (!up) {
        deployer.println("@garrison failed " + Reason.of(e));
      } else if (Waiting.gaveUp(e)) {
        // Started again, it would only wait again
        deployer.println("@garrison broken " + e.getMessage());
      }
      return Failure.report(e, System.err);
    }
  }

  private static String summary(String report) {
    return report
        .lines()
        .filter(line -> line.startsWith("exchanges: ") || line.startsWith("result: "))
        .collect(Collectors.joining(" "));
  }

  private static void endWithDeployer(StopSignal stop) {
    Thread watch =
        new Thread(
            () -> {
              try {
                new Lifeline(System.in, PartitionLimit.SILENCE).await();
                stop.ask();
                // The process must end even if saving hangs, since nobody is left to end it
                Thread.sleep(LAST_WORDS.toMillis());
                Runtime.getRuntime().halt(FAILED);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            },
            "end of the deployer");
    watch.setDaemon(true);
    watch.start();
  }
}
