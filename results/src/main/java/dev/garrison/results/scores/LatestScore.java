package dev.garrison.results.scores;

import java.util.Locale;

/**
 * What the short form's trial has scored on a table's latest rows. It hands this to the run.
 *
 * @param metric the name of the score
 * @param value on those rows
 * @param rows their number
 * @param harmless whether it is about as good as a trial's score under the split that ignores time
 */
public record LatestScore(String metric, double value, int rows, boolean harmless) {
  /** A clause that follows the advice of {@code split:latest}. */
  public String clause() {
    return String.format(
        Locale.ROOT, "on those %d rows, a short trial has an %s of %.3f", rows, metric, value);
  }
}
