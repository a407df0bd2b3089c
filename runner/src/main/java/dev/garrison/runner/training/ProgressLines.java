package dev.garrison.runner.training;

import dev.garrison.results.console.ProgressDisplay;
import java.io.PrintStream;
import java.time.Duration;

/** Shows a run's progress in steps: a bar on a terminal, otherwise a line every few seconds. */
public final class ProgressLines implements ProgressView {
  private final BarLine line;
  private final ProgressDisplay display;
  private final Pace pace = new Pace();
  private volatile long step;
  private volatile double loss = Double.NaN;
  private volatile String evaluation = "";

  /**
   * @param first steps made before this run
   * @param last the run's last step, or a non-positive number if it has no end
   * @param width columns of the terminal; 0 if {@code out} is not a terminal
   */
  ProgressLines(PrintStream out, long first, long last, int width) {
    this.line = new BarLine(first, last);
    this.step = first;
    this.display = new ProgressDisplay(out, width, this::text);
    display.start();
  }

  private String text() {
    return display.isTerminal()
        ? line.text(step, pace.rate(), loss, evaluation, display.room())
        : line.words(step, pace.rate(), loss, evaluation, display.room());
  }

  @Override
  public void step(long step, double loss) {
    this.step = step;
    this.loss = loss;
    pace.step(step, System.nanoTime());
    display.update();
  }

  @Override
  public void evaluation(long step, String text) {
    evaluation = text + " at step " + step;
  }

  @Override
  public void close() {
    display.close();
  }

  /** Seconds as {@code 1:05} or {@code 2:00:07}. */
  public static String clock(double seconds) {
    Duration time = Duration.ofSeconds(Math.round(seconds));
    return time.toHours() > 0
        ? "%d:%02d:%02d".formatted(time.toHours(), time.toMinutesPart(), time.toSecondsPart())
        : "%d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
  }
}
