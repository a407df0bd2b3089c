package dev.garrison.runner.training;

import java.util.Locale;

/**
 * The single line of a progress bar, fitted to the terminal's width. The most important parts come
 * first, parts that do not fit are omitted, and the bar fills the remaining space.
 *
 * @param first steps made before this run
 * @param last the run's last step, or a non-positive number if it has no end
 */
public record BarLine(long first, long last) {
  private static final int LEAST_BAR = 8;
  private static final int MOST_BAR = 40;

  /**
   * The line, with a bar if there is room.
   *
   * @param step updates made so far
   * @param rate steps per second, NaN if not known yet
   * @param loss mean honest loss of the last step, NaN if there is none
   * @param evaluation the latest evaluation as text; empty if there is none
   * @param width columns of the terminal
   */
  String text(long step, double rate, double loss, String evaluation, int width) {
    return beside(words(step, rate, loss, evaluation, width), step, MOST_BAR, width);
  }

  /**
   * A line behind a bar of at most {@code longest} characters, if the width leaves room for one.
   */
  public String beside(String line, long step, int longest, int width) {
    int room = Math.min(longest, width - line.length() - 3);
    return last > 0 && room >= LEAST_BAR ? bar(step, room) + " " + line : line;
  }

  /** The line without a bar. */
  String words(long step, double rate, double loss, String evaluation, int width) {
    StringBuilder line = new StringBuilder("step " + step + (last > 0 ? "/" + last : ""));
    add(line, Double.isNaN(loss) ? "" : "loss " + shortened(loss), width);
    add(line, evaluation, width);
    add(line, Pace.left(step, last, rate), width);
    add(line, rate > 0 ? TimingReport.formatRate(rate) + " steps/s" : "", width);
    return line.toString();
  }

  /** An attack can give the loss dozens of digits. */
  private static String shortened(double loss) {
    return String.format(Locale.ROOT, Math.abs(loss) < 1e6 ? "%.4f" : "%.4e", loss);
  }

  /** Appends a part to a line, if it is not empty and fits. */
  public static void add(StringBuilder line, String part, int width) {
    if (!part.isEmpty() && line.length() + 2 + part.length() <= width) {
      line.append("  ").append(part);
    }
  }

  /** The bar alone: {@code room} characters plus brackets. */
  public String bar(long step, int room) {
    int full = (int) (room * Math.min(1, (step - first) / (double) Math.max(1, last - first)));
    return "[" + "#".repeat(full) + ".".repeat(room - full) + "]";
  }
}
