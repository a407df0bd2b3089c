package dev.garrison.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.UserException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.Locale;

/**
 * Asks the person at the terminal. One thread.
 *
 * @param person whether there is one
 * @param in what the person types
 */
record TerminalConsent(boolean person, InputStream in) implements Consent {
  /** With this process's standard input. */
  static TerminalConsent ofThisProcess() throws IOException, InterruptedException {
    // System.console() would also ask for the output to be a terminal
    Process test =
        new ProcessBuilder("/bin/sh", "-c", "[ -t 0 ]")
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .start();
    return new TerminalConsent(test.waitFor() == 0, System.in);
  }

  @Override
  public boolean given(String question) throws IOException {
    if (!person) {
      throw UserException.option(
          "yes", "missing; without a terminal to ask at, it has to be given");
    }
    System.err.print(question + " [y/N] ");
    System.err.flush();
    String answer = new BufferedReader(new InputStreamReader(in, UTF_8)).readLine();
    return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
  }
}
