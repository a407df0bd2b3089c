package dev.garrison.tools.peer;

import dev.garrison.core.ShellWords;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.tools.translated.RunHere;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * {@code bin/peer}. Exit status 0 if the run completed, 128 plus the number of a signal that cut it
 * short, 1 if the machine failed, 2 for a user error, 3 if the model diverged.
 */
public final class Peer extends ConsoleProgram {
  private static final Logger LOG = LogManager.getLogger();

  private Peer() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(StopSignal.install(), words));
  }

  /**
   * Runs the whole program without ending the process.
   *
   * @return exit status
   */
  static int run(StopSignal stop, String... words) throws InterruptedException {
    return PeerOptions.SYNTAX.run(
        words,
        given -> {
          PeerRequest request = PeerRequest.of(given);
          request.notices().forEach(notice -> LOG.warn("{}", notice));
          System.out.println("bin/runner " + ShellWords.join(request.run().options().words()));
          System.out.flush();
          return RunHere.make(request.run(), stop, PeerRequest.WORDS);
        });
  }
}
