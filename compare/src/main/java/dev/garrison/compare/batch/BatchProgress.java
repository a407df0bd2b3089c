package dev.garrison.compare.batch;

import com.google.common.collect.Iterables;
import dev.garrison.results.console.ProgressDisplay;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.training.BarLine;
import dev.garrison.runner.training.ProgressLines;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Counts a batch's runs, and shows them with an estimate of the time left. Any thread. */
public final class BatchProgress {
  private static final int LONGEST_BAR = 30;

  private final PrintStream out;
  private final ProgressDisplay display;
  private final int total;
  private final int found;
  private final boolean shown;
  private final LongSupplier nanos;
  private final long start;
  private final List<String> running = new ArrayList<>();
  private int done;
  private double expectedNanos;
  private volatile String remark = "";

  /**
   * Progress on standard error.
   *
   * @param found how many of all runs an earlier command made
   * @param shown false to show only what {@link #println} is given
   */
  public BatchProgress(int total, int found, boolean shown) {
    this(total, found, shown, System.err, Terminal.width(0), System::nanoTime);
  }

  BatchProgress(
      int total, int found, boolean shown, PrintStream out, int width, LongSupplier nanos) {
    this.total = total;
    this.found = found;
    this.done = found;
    this.shown = shown;
    this.out = out;
    this.nanos = nanos;
    this.start = nanos.getAsLong();
    this.display = new ProgressDisplay(out, shown ? width : 0, this::text);
  }

  /** Prints a line of its own, also while a run in this process redirects standard error. */
  public void println(String line) {
    display.println(line);
  }

  /** Sets the end of the status line. */
  public void remark(String text) {
    remark = text;
  }

  ProgressDisplay display() {
    return display;
  }

  synchronized void started(String run) {
    running.add(run);
  }

  /** Without a terminal, a run with an outcome gets a line of its own. */
  void finished(String run, String outcome) {
    int count = count(run);
    if (!shown || display.isTerminal()) {
      return;
    }
    if (outcome.isEmpty()) {
      display.update();
    } else {
      out.printf(Locale.ROOT, "%d/%d  %s: %s  %s%n", count, total, run, outcome, timeLeft());
    }
  }

  private synchronized int count(String run) {
    running.remove(run);
    done++;
    // Runs under way count as half done
    expectedNanos =
        (double) (nanos.getAsLong() - start)
            * (total - found)
            / (done - found + running.size() / 2.0);
    return done;
  }

  /** Empty until the first run of this command ends. */
  synchronized String timeLeft() {
    double seconds = Math.max(0, expectedNanos - (double) (nanos.getAsLong() - start)) / 1e9;
    return done == found ? "" : ProgressLines.clock(seconds) + " left";
  }

  private String text() {
    return text(display.room());
  }

  /** The status line, with the most important parts first. */
  synchronized String text(int width) {
    StringBuilder line = new StringBuilder(done + "/" + total);
    String oldest = Iterables.getFirst(running, "");
    String others = running.size() > 1 ? " +" + (running.size() - 1) : "";
    BarLine.add(line, oldest.isEmpty() ? "" : oldest + others, width);
    BarLine.add(line, timeLeft(), width);
    BarLine.add(line, remark, width);
    return display.isTerminal()
        ? new BarLine(0, total).beside(line.toString(), done, LONGEST_BAR, width)
        : line.toString();
  }
}
