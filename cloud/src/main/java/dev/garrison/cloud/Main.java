package dev.garrison.cloud;

import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.Terminal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * {@code bin/cloud}. Exit status 0, 1 if Amazon, a machine or a command on it failed or the user
 * said no, 2 for a user error.
 */
public final class Main extends ConsoleProgram {
  /** Amazon's checks of a new machine take minutes. */
  private static final Watch WATCH = new Watch(Duration.ofSeconds(5), Duration.ofMinutes(15));

  private Main() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(question -> TerminalConsent.ofThisProcess().given(question), WATCH, words));
  }

  /**
   * Runs the program without ending the process.
   *
   * @param consent asked where the command line does not permit it
   * @param watch how to wait for machines
   * @return exit status
   */
  static int run(Consent consent, Watch watch, String... words) throws InterruptedException {
    return Program.<InterruptedException>run(() -> {
      if (words.length == 0) {
        throw new UserException("VERB: missing; say what to do, like list; see --help");
      }
      if (List.of("-h", "--help").contains(words[0])) {
        System.out.print(CloudHelp.text(Terminal.pageWidth()));
        return 0;
      }
      Verb verb = Verb.parse(words[0]);
      Arguments arguments = verb.syntax().parse(Arrays.copyOfRange(words, 1, words.length));
      return verb.syntax()
          .<InterruptedException>helpOr(
              arguments,
              given -> new CloudCommand(CloudRequest.read(verb, given), consent, watch).run());
    });
  }
}
