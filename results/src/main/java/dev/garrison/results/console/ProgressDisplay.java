package dev.garrison.results.console;

import com.google.common.base.Strings;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.Supplier;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;

/**
 * Shows a status line: redrawn in place on a terminal, otherwise printed every few seconds. Any
 * thread.
 */
public final class ProgressDisplay implements AutoCloseable {
  private static final Duration REDRAWN = Duration.ofMillis(200);
  private static final Duration PRINTED = Duration.ofSeconds(5);

  private final PrintStream out;
  private final int width;
  private final Supplier<String> status;
  private long shown = System.nanoTime();
  private ProgressBar bar;

  /**
   * Shows nothing yet.
   *
   * @param width columns of the terminal; 0 if {@code out} is not a terminal
   * @param status at most {@link #room} characters; called by any thread
   */
  public ProgressDisplay(PrintStream out, int width, Supplier<String> status) {
    this.out = out;
    this.width = width;
    this.status = status;
  }

  /** Whether the line is redrawn in place. */
  public boolean isTerminal() {
    return width > 0;
  }

  /** The greatest length of the line. */
  public int room() {
    return isTerminal() ? width - 1 : Integer.MAX_VALUE;
  }

  /** On a terminal, draws the line from now on. */
  public synchronized void start() {
    if (isTerminal() && bar == null) {
      bar =
          new ProgressBarBuilder()
              .setUpdateIntervalMillis((int) REDRAWN.toMillis())
              .continuousUpdate()
              .setRenderer((state, columns) -> padded(status.get()))
              // Set the width here: to detect it, the library would take over SIGINT.
              .setConsumer(new ConsoleProgressBarConsumer(out, room()))
              .build();
    }
  }

  /** Notes that the status has changed. Cheap enough for every step. */
  public synchronized void update() {
    long now = System.nanoTime();
    if (now - shown >= (isTerminal() ? REDRAWN : PRINTED).toNanos()) {
      shown = now;
      if (isTerminal()) {
        start();
      } else {
        out.println(status.get());
      }
    }
  }

  /** Prints a line of its own, above the status. */
  public synchronized void println(String line) {
    out.println(bar == null ? line : "\r" + padded(line));
  }

  /** Overwrites the end of a longer previous line. */
  private String padded(String line) {
    return Strings.padEnd(line, room(), ' ');
  }

  @Override
  public synchronized void close() {
    if (bar != null) {
      bar.close();
      bar = null;
    }
  }
}
