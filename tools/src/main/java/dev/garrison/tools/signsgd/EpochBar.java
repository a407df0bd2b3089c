package dev.garrison.tools.signsgd;

import dev.garrison.results.console.ProgressDisplay;
import dev.garrison.runner.training.BarLine;
import dev.garrison.runner.training.Pace;
import dev.garrison.runner.training.ProgressView;
import java.io.PrintStream;

/** Shows a run's progress in epochs: a bar on a terminal, otherwise a line every few seconds. */
final class EpochBar implements ProgressView {
  private static final int MOST_BAR = 30;

  private final ProgressDisplay display;
  private final long stepsPerEpoch;
  private final long last;
  private final Pace pace = new Pace();
  private volatile long current;
  private volatile Scores scores;

  /**
   * @param out the terminal, or something else
   * @param width columns of the terminal; 0 if {@code out} is not a terminal
   * @param last the run's last step
   */
  EpochBar(PrintStream out, int width, long stepsPerEpoch, long last) {
    this.display = new ProgressDisplay(out, width, () -> text(current, pace.rate()));
    this.stepsPerEpoch = stepsPerEpoch;
    this.last = last;
  }

  /** Shows scores from now on. Any thread. */
  void show(Scores latest) {
    scores = latest;
  }

  @Override
  public void step(long step, double loss) {
    current = step;
    pace.step(step, System.nanoTime());
    display.update();
  }

  /**
   * The line, fitted to the width, with the most important parts first.
   *
   * @param rate steps per second, NaN if not known yet
   */
  String text(long step, double rate) {
    int room = display.room();
    StringBuilder line =
        new StringBuilder("epoch " + step / stepsPerEpoch + "/" + last / stepsPerEpoch);
    Scores latest = scores;
    if (latest != null) {
      BarLine.add(line, latest.test(), room);
      BarLine.add(line, latest.training(), room);
    }
    BarLine.add(line, Pace.left(step, last, rate), room);
    return display.isTerminal()
        ? new BarLine(0, last).beside(line.toString(), step, MOST_BAR, room)
        : line.toString();
  }

  @Override
  public void evaluation(long step, String text) {}

  @Override
  public void close() {
    display.close();
  }
}
