package dev.garrison.deploy.node;

import dev.garrison.cluster.Waiting;
import dev.garrison.core.Failure;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.process.Daemons;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.PartitionLimit;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import java.io.ByteArrayInputStream;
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

  private PeerMain() {}

  /**
   * Runs the program and ends the process.
   *
   * @param words the runner's
   */
  public static void main(String[] words) throws InterruptedException {
    System.exit(run(Deployer.connect(), words));
  }

  private static int run(PrintStream deployer, String... words) {
    StopSignal stop = new StopSignal();
    boolean up = false;
    try {
      Request request = Request.parse(words);
      Request.Run run = (Request.Run) request.action();
      if (run.config().peers().orElseThrow().credentials().isPresent()) {
        // The run reads them from standard input
        byte[] own = Deployer.enrol(deployer).toBytes();
        System.setIn(new SequenceInputStream(new ByteArrayInputStream(own), System.in));
      }
      try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, request.plugins());
          Training training = Training.prepare(registry, run.config(), stop, 0)) {
        deployer.println("@garrison up " + run.config().peers().get().slot());
        up = true;
        Daemons.start("end of the deployer", () -> endWithDeployer(stop));
        RunResult result = training.run();
        String report = training.report(result);
        deployer.println("@garrison done " + summary(report));
      }
      return 0;
    } catch (UserException | DivergedException e) {
      deployer.println((up ? "@garrison broken " : "@garrison failed ") + e.getMessage());
      return Deployer.FAILED;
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
    try {
      new Lifeline(System.in, PartitionLimit.SILENCE).await();
      stop.ask();
      // Saving may hang
      Deployer.haltAfter(LAST_WORDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
