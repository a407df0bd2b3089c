package dev.garrison.deploy.remote;

import java.io.PrintStream;
import java.time.Duration;

/** Prints what happens to the nodes, one line per event. Any thread. */
public final class Progress {
  private static final Duration EVERY = Duration.ofSeconds(4);

  private final PrintStream out;
  private final PeersProgress peers = new PeersProgress();
  private long printed = System.nanoTime() - EVERY.toNanos();

  /**
   * @param out receives the lines
   */
  public Progress(PrintStream out) {
    this.out = out;
  }

  /** Prints a node's new state. */
  public void state(Node node, String state) {
    line(node + ": " + state);
  }

  /** Prints a line from a node's program. Progress lines become one for all nodes. */
  synchronized void said(Node node, String text) {
    if (!peers.note(node.slot(), text)) {
      line(node.slot() + "| " + text);
    } else if (System.nanoTime() - printed >= EVERY.toNanos()) {
      printed = System.nanoTime();
      line(peers.line());
    }
  }

  private synchronized void line(String line) {
    out.println(line);
    out.flush();
  }
}
