package dev.garrison.deploy;

import static dev.garrison.deploy.DeployOptions.SYNTAX;

import com.google.common.io.Closer;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.EndSignals;
import dev.garrison.runner.process.Terminal;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * The deploy program: starts the nodes of a cluster on their hosts, or serves as one of them. Exit
 * status 0 if it was asked to end, 1 if too few nodes came up, none is left or the machine failed,
 * and 2 for a user error; with {@code --runner}, the runner's status.
 */
public final class Main extends ConsoleProgram {
  private Main() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(handleSignals(), words));
  }

  /**
   * Runs the program without ending the process.
   *
   * @return exit status
   */
  static int run(CompletableFuture<Integer> signal, String... words) throws InterruptedException {
    return Program.<InterruptedException>run(() -> {
      try (Closer resources = Closer.create()) {
        OptionValues given = DeployWords.parse(words);
        if (OptionSet.HELP.isGiven(given)) {
          System.out.print(SYNTAX.help(Terminal.pageWidth()));
          return 0;
        }
        Path home = Path.of(System.getProperty("garrison.home"));
        return Command.read(given, System.getenv(), resources).run(signal, home);
      } catch (UserException e) {
        throw DeployWords.asTyped(e, words);
      }
    });
  }

  /**
   * SIGINT, SIGTERM and SIGHUP complete the result; a second one ends this process at once, after
   * which the nodes end by themselves. SIGUSR1 and SIGUSR2 are ignored: with them, batch systems
   * warn all processes of a job that its time is nearly over, and the runs still need the cluster
   * to save their state.
   */
  private static CompletableFuture<Integer> handleSignals() {
    CompletableFuture<Integer> signal = new CompletableFuture<>();
    EndSignals.handle(signal::complete);
    EndSignals.ignoreWarnings();
    return signal;
  }
}
