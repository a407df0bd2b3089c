package dev.garrison.data.drift;

import com.google.common.math.StatsAccumulator;
import dev.garrison.core.text.Phrases;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Scaling;
import java.util.Optional;

/**
 * Compares a column's numbers with the mean and deviation of training, in constant memory. Those
 * two are all that a schema has, so the rules allow for any skew that fits them. One thread.
 *
 * <p>A column is far off if over a tenth of its numbers are more than 10 deviations from the mean.
 * It has shrunk if its mean and deviation are both below a seventh of the schema's, and its mean is
 * over one deviation away.
 */
public final class NumberDrift {
  /** In deviations. At most 1% of any population lies so far from its mean (Chebyshev). */
  public static final int FAR = 10;

  private static final double FAR_SHARE = 0.1;

  /** A little less than the factor between neighbouring metric units. */
  private static final int SHRUNK = 7;

  private static final int SLIVER = 50;

  /** A deviation that grows by this factor tells another unit from a mere shift. */
  private static final double GROWN = 1.5;

  /** In deviations. */
  private static final int SHIFT = 2;

  /** In deviations. At most a sixteenth of any population lies so far from its mean. */
  private static final int WIDE = 4;

  private static final double WIDE_SHARE = 0.25;

  /** What has a chance of under e to the minus this is no accident. */
  private static final int EVIDENCE = 7;

  static final int FEW_ROWS = 20;
  static final int MANY_ROWS = 100;

  private final Column.Numeric column;
  private final Scaling scaling;
  private final StatsAccumulator own = new StatsAccumulator();
  private long far;
  private long wide;
  private boolean binary = true;

  /** Prepares to compare numbers with a column of a schema. */
  public NumberDrift(Column.Numeric column) {
    this.column = column;
    scaling = column.scaling();
  }

  /** Takes an unscaled number. */
  public void add(double value) {
    own.add(value);
    float distance = Math.abs(scaling.apply(value));
    far += distance > FAR ? 1 : 0;
    wide += distance > WIDE ? 1 : 0;
    binary &= value == 0 || value == 1;
  }

  /** How the numbers are off the scale, as in another unit, if they are. */
  Optional<String> farOff() {
    boolean off =
        own.count() > 0
            && !isIndicator()
            && ((double) far > FAR_SHARE * (double) own.count()
                || isShrunk(own.mean(), own.populationStandardDeviation(), scaling));
    return off
        ? Optional.of(
            "is far off the schema's scale, with %s here and %s there"
                .formatted(here(), moments(scaling.mean(), scaling.deviation())))
        : Optional.empty();
  }

  /**
   * Returns whether the numbers clearly do not fit the scale. Beyond {@link #farOff}, that covers
   * small factors like that of pounds to kilograms, and shrunken numbers whose mean is near zero.
   */
  public boolean needsOwnScale() {
    if (own.count() == 0 || isIndicator()) {
      return false;
    }
    double deviation = own.populationStandardDeviation();
    boolean grown = 2 * wide > own.count() && deviation > GROWN * scaling.deviation();
    boolean vanished =
        deviation > 0 && SLIVER * StrictMath.hypot(own.mean(), deviation) < scaling.deviation();
    return farOff().isPresent() || grown || vanished;
  }

  /**
   * How the numbers differ otherwise, if they do. New dates are expected to be later and closer
   * together, and a deviation of exactly 1 marks a column whose range is unknown.
   */
  Optional<String> change() {
    if (own.count() < FEW_ROWS || column.date() || scaling.deviation() == 1) {
      return Optional.empty();
    }
    return kindOfChange()
        .map(kind ->
            "%s, with %s here and %s in training"
                .formatted(kind, here(), moments(scaling.mean(), scaling.deviation())));
  }

  private Optional<String> kindOfChange() {
    double shrinkage = scaling.deviation() / own.populationStandardDeviation();
    boolean many = own.count() >= MANY_ROWS;
    if (own.min() == own.max()) {
      return Optional.of("is constant").filter(kind -> isOneSided() || (many && !isRareCount()));
    } else if (isIndicator()) {
      return Optional.empty();
    } else if (Math.abs(scaling.apply(own.mean())) > SHIFT && isMostlyAway()) {
      return Optional.of("has shifted");
    } else if (shrinkage > SHRUNK
        && (isOneSided()
            || isTooLow()
            || shrinkage > SLIVER
            || (many && own.min() < 0 && own.max() > 0))) {
      return Optional.of("has shrunk");
    }
    return Optional.of("has spread")
        .filter(kind -> (double) wide > WIDE_SHARE * (double) own.count());
  }

  /** Whether the mean has moved by more than its own error, which one outlier would inflate. */
  private boolean isMostlyAway() {
    return Math.abs(own.mean() - scaling.mean())
        > 3 * own.populationStandardDeviation() / Math.sqrt((double) own.count());
  }

  /**
   * Whether all numbers lie too far to one side of the mean for chance. At most 1 / (1 + z²) of any
   * population lies z deviations or more to one side (Cantelli).
   */
  private boolean isOneSided() {
    double z = Math.max(0, Math.max(scaling.apply(own.min()), -scaling.apply(own.max())));
    return (double) own.count() * StrictMath.log1p(z * z) >= EVIDENCE;
  }

  /**
   * Whether the mean of n amounts is too low for chance. However long their tail, it falls short by
   * t with a probability of at most exp(−n t² / 2 E[x²]) (Maurer).
   */
  private boolean isTooLow() {
    double shortfall =
        Math.max(0, scaling.mean() - own.mean())
            / StrictMath.hypot(scaling.mean(), scaling.deviation());
    return own.min() >= 0 && (double) own.count() * shortfall * shortfall / 2 >= EVIDENCE;
  }

  /** Whether these are zeros, and training had the moments of a rare flag or count. */
  private boolean isRareCount() {
    return own.max() == 0 && scaling.deviation() * scaling.deviation() <= 3 * scaling.mean();
  }

  /** Zeros and ones have no unit, and what is rare elsewhere may be common at one site. */
  private boolean isIndicator() {
    return binary && scaling.mean() >= 0 && scaling.mean() <= 1 && scaling.deviation() <= 1;
  }

  /** Values in too large a unit crowd near zero, which is seldom many deviations away. */
  public static boolean isShrunk(double mean, double deviation, Scaling scaling) {
    return deviation > 0
        && SHRUNK * deviation < scaling.deviation()
        && SHRUNK * Math.abs(mean) < Math.abs(scaling.mean())
        && Math.abs(scaling.apply(mean)) > 1;
  }

  private String here() {
    return moments(own.mean(), own.populationStandardDeviation());
  }

  /** Like {@code 45 ± 16}, with six significant digits. */
  public static String moments(double mean, double deviation) {
    return Double.isFinite(mean) && Double.isFinite(deviation)
        ? Phrases.rounded(mean, 6) + " ± " + Phrases.rounded(deviation, 6)
        : "numbers too large to compute with";
  }
}
