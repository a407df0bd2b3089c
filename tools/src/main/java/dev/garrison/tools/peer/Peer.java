package dev.garrison.tools.peer;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.ConsoleLog;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.tools.translated.RunHere;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * {@code bin/peer}. Exit status 0 if the run completed, 128 plus the number of a signal that cut it
 * short, 1 if the machine failed, 2 for a user error, 3 if the model diverged.
 */
public final class Peer {
  static {
    ConsoleLog.select();
  }

  private static final Logger LOG = LogManager.getLogger();

  private Peer() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    Terminal.writeToItDirectly();
    System.exit(run(StopSignal.install(), words));
  }

  /**
   * Runs the whole program without ending the process.
   *
   * @return exit status
   */
  static int run(StopSignal stop, String... words) throws InterruptedException {
    return Program.<InterruptedException>run(
        () -> {
          Optional<PeerRequest> asked = PeerRequest.parse(words);
          if (asked.isEmpty()) {
            System.out.print(PeerOptions.help(Terminal.pageWidth()));
            return 0;
          }
          PeerRequest request = asked.get();
          request.notices().forEach(notice -> LOG.warn("{}", notice));
          System.out.println("bin/runner " + ShellWords.join(words(request.run().options())));
          System.out.flush();
          return RunHere.make(request.run(), stop, PeerRequest.WORDS);
        });
  }

  private static ImmutableList<String> words(OptionValues options) {
    ImmutableList.Builder<String> words = ImmutableList.builder();
    options.given().forEach(option -> words.add("--" + option).addAll(options.all(option)));
    return words.build();
  }
}
