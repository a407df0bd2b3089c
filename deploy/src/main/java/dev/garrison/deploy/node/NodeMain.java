package dev.garrison.deploy.node;

import dev.garrison.cluster.submit.RunServer;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.core.Failure;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.PartitionLimit;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;

/**
 * The program of a deployed node. It has its key certified over standard output and input, reports
 * when it is up, and runs as long as it hears from its deployer. Exit status 0 if the deployer
 * ended, 1 if the node could not start.
 */
public final class NodeMain extends ConsoleProgram {
  private static final Duration WORKERS_LAST_WORDS = Duration.ofSeconds(8);
  private static final Duration SERVERS_LAST_WORDS = RunServer.LONGEST_CLOSE.plusSeconds(5);

  private NodeMain() {}

  /**
   * Runs the program and ends the process.
   *
   * @param words {@link NodeSettings}
   */
  public static void main(String[] words) throws InterruptedException {
    System.exit(run(Deployer.connect(), words));
  }

  /**
   * The longest time that a node continues after its deployer has ended.
   *
   * @param server whether it is the parameter server's node, which first ends its run
   */
  public static Duration lastWords(boolean server) {
    return server ? SERVERS_LAST_WORDS : WORKERS_LAST_WORDS;
  }

  private static int run(PrintStream deployer, String... words) throws InterruptedException {
    try {
      NodeSettings settings = NodeSettings.parse(words);
      Optional<Credentials> credentials = Optional.empty();
      if (!settings.insecure()) {

        credentials = Optional.of(Deployer.enrol(deployer));
      }
      try (NodeService service = NodeService.start(settings, credentials)) {
        deployer.println("@garrison up " + service.port());
        new Lifeline(System.in, PartitionLimit.SILENCE).await();
        // Closing may hang
        Deployer.haltAfter(lastWords(settings.slot().equals(settings.server())));
      }
      return 0;
    } catch (UserException e) {
      deployer.println("@garrison failed " + e.getMessage());
      return Deployer.FAILED;
    } catch (IOException e) {
      deployer.println("@garrison failed " + Reason.withFile(e));
      return Deployer.FAILED;
    } catch (RuntimeException | Error e) {
      deployer.println("@garrison failed " + Reason.of(e));
      return Failure.report(e, System.err);
    }
  }
}
