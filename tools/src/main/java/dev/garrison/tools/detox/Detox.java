package dev.garrison.tools.detox;

import dev.garrison.core.ShellWords;
import dev.garrison.core.process.Tether;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.tools.translated.RunHere;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * {@code garrison detox}. Exit status 0 if the run completed, 128 plus the number of a signal that
 * cut it short, 1 if the machine failed, 2 for a user error, 3 if the model diverged.
 */
public final class Detox extends ConsoleProgram {
  private static final Logger LOG = LogManager.getLogger();

  private Detox() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(StopSignal.install(), Path.of(System.getProperty("garrison.home")), words));
  }

  /**
   * Runs the whole program without ending the process.
   *
   * @param home folder with {@code bin}
   * @return exit status
   */
  static int run(StopSignal stop, Path home, String... words) throws InterruptedException {
    return Translation.SYNTAX.run(
        words,
        given -> {
          DetoxRequest request = DetoxRequest.of(given);
          request.checkStart();
          if (!request.ignored().isEmpty()) {
            LOG.warn(
                "ignored, since nothing depends on it: {}", String.join(", ", request.ignored()));
          }
          System.out.println("bin/" + request.program() + " " + ShellWords.join(request.words()));
          System.out.flush();
          if (request.hosts().isPresent()) {
            return deploy(home, request.words(), stop);
          }
          return RunHere.make(request.run(), stop, DetoxRequest.WORDS);
        });
  }

  /** Has {@code bin/deploy} train on a cluster, on the same terminal, and returns its status. */
  private static int deploy(Path home, List<String> words, StopSignal stop)
      throws IOException, InterruptedException {
    ProcessBuilder deployer = new ProcessBuilder(home.resolve("bin/deploy").toString());
    deployer.command().addAll(words);
    Process process = Tether.start(deployer.inheritIO().redirectError(Terminal.forChildren()));
    stop.whenAsked(process::destroy);
    return process.waitFor();
  }
}
