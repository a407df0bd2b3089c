package dev.garrison.data.sources;

import dev.garrison.data.statistics.Medians;
import java.util.List;
import java.util.stream.DoubleStream;

/** Finds the sources that give one column in another unit. Immutable. */
public final class UnitCheck {
  private static final int MIN_CELLS = 4;

  /** Honest sources often differ by less than these factors, which are given as logarithms. */
  private static final double MIN_SHIFT = StrictMath.log(1.5);

  private static final double LIKELY_SHIFT = StrictMath.log(2);
  private static final double GROSS_SHIFT = StrictMath.log(7);

  /** Magnitudes have heavier tails than a normal variable, so they need more standard errors. */
  private static final double EXTRA_ERRORS = 4;

  /** From this factor on, a quarter of the extra standard errors suffices. */
  private static final double HUGE_SHIFT = StrictMath.log(30);

  /** Pounds per kilogram, centimetres per inch, feet per metre, and joules per calorie. */
  private static final double[] CONVERSIONS = {2.205, 2.54, 3.281, 4.184};

  private final double within;
  private final Spread between;
  private final double threshold;
  private final boolean comparable;

  /** Takes each source's magnitude in the column. */
  public UnitCheck(List<Magnitude> sources) {
    List<Magnitude> voters = sources.stream().filter(own -> own.count() >= MIN_CELLS).toList();
    within = Medians.of(voters.stream().mapToDouble(Magnitude::deviation));
    between = Spread.of(voters, own -> new Spread.Estimate(own.mean(), error(own)));
    threshold = Spread.threshold(voters.size());
    // A column that is constant within most sources describes them, as a town's population does
    comparable = voters.size() >= 3 && within > 0;
  }

  /** Returns whether the column varies within most sources. */
  boolean isComparable() {
    return comparable;
  }

  private double error(Magnitude own) {
    return Math.max(within, own.deviation()) / Math.sqrt((double) own.count());
  }

  private double shift(Magnitude own) {
    return Math.abs(own.mean() - between.centre());
  }

  /** Returns the ratio of a source's typical value to the median source's. */
  double factor(Magnitude own) {
    return StrictMath.exp(own.mean() - between.centre());
  }

  /** Returns the standard errors between a source and the median one. */
  double evidence(Magnitude own) {
    return shift(own) / uncertainty(own);
  }

  /** Returns the standard error of the factor's logarithm. */
  double uncertainty(Magnitude own) {
    return StrictMath.hypot(error(own), Math.max(0.05, between.deviation()));
  }

  /** Returns whether a source's values are clearly larger or smaller than the others'. */
  boolean differs(Magnitude own) {
    return comparable
        && own.count() >= MIN_CELLS
        && shift(own) > MIN_SHIFT
        && evidence(own) > threshold + (shift(own) > LIKELY_SHIFT ? 0 : 1.25 * EXTRA_ERRORS);
  }

  /** Returns whether the values look multiplied, and hardly overlap with the others'. */
  boolean isLikely(Magnitude own) {
    return isMultiplied(own) && shift(own) > Math.max(LIKELY_SHIFT, 2 * within);
  }

  /** Returns whether the factor is within 5% of one between two common units. */
  boolean isConversion(Magnitude own) {
    return DoubleStream.of(CONVERSIONS)
        .anyMatch(factor -> Math.abs(shift(own) - StrictMath.log(factor)) < 0.05);
  }

  /** Returns whether the values look multiplied by so much that they would spoil a fit. */
  public boolean isGross(Magnitude own) {
    return isMultiplied(own) && shift(own) > Math.max(GROSS_SHIFT, within);
  }

  /** Returns whether it is worth trying to undo a factor. */
  boolean mayBeUnit(Magnitude own) {
    return isGross(own) || isLikely(own);
  }

  /** Other cases, such as a children's clinic has, also change the values' relative spread. */
  private boolean isMultiplied(Magnitude own) {
    return differs(own)
        && evidence(own) > threshold + (shift(own) > HUGE_SHIFT ? EXTRA_ERRORS / 4 : EXTRA_ERRORS)
        && own.deviation() > 0
        && (Math.abs(StrictMath.log(own.deviation() / within))
                < shift(own) / 4 + 2 / Math.sqrt((double) own.count())
            || shift(own) > 10 * Math.max(within, own.deviation()));
  }
}
