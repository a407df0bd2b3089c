package dev.garrison.deploy.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.core.process.Daemons;
import dev.garrison.runner.process.EndSignals;
import dev.garrison.runner.process.Halt;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;

/** A deployed node's side of the talk with its deployer. */
final class Deployer {
  /** The exit status of a node that has failed. */
  static final int FAILED = 1;

  private Deployer() {}

  /** Takes over standard output, to which only messages to the deployer may go. */
  static PrintStream connect() {
    PrintStream deployer = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
    System.setOut(System.err);
    EndSignals.ignoreWarnings();
    return deployer;
  }

  /** Ends the process after a while, since the deployer is gone and can no longer do that. */
  static void haltAfter(Duration time) {
    Daemons.start(
        "end of the node",
        () -> {
          Uninterruptibles.sleepUninterruptibly(time);
          Halt.now(FAILED);
        });
  }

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
