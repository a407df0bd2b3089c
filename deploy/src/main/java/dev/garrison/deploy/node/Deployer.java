package dev.garrison.deploy.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;

/** A deployed node's side of the talk with its deployer. */
final class Deployer {
  private Deployer() {}

  /**
   * Makes a key and has it certified. The key stays in this process.
   *
   * @param out reaches the deployer, which answers on standard input
   */
  static Credentials enrol(PrintStream out) throws IOException {
    Enrolment own = new Enrolment();
    out.println("@garrison credentials " + own.request());
    // The deployer sends nothing more until the node is up, so the reader cannot take too much
    String answer = new BufferedReader(new InputStreamReader(System.in, US_ASCII)).readLine();
    if (answer == null) {
      throw new IOException("the deployer has ended");
    }
    return own.accept(answer);
  }
}
