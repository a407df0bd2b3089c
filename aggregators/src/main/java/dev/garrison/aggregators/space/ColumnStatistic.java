package dev.garrison.aggregators.space;

/**
 * One value made of all rows' values at a coordinate. Values that are not finite are ignored there,
 * and each spends one of the f. Without a finite value, the result is 0.
 */
public enum ColumnStatistic {
  /** The mean. */
  MEAN,
  /** The middle value, or the mean of the two middle ones. */
  MEDIAN,
  /** The mean without the f least and the f greatest values. */
  TRIMMED_MEAN,
  /** The mean without the f values farthest from the median. Of two as far, the lesser stays. */
  NEAR_MEDIAN,
  /** The same about the greater of two middle values. */
  NEAR_UPPER_MEDIAN,
  /** The same about the trimmed mean. */
  NEAR_TRIMMED_MEAN;

  boolean isNearACentre() {
    return this == NEAR_MEDIAN || this == NEAR_UPPER_MEDIAN || this == NEAR_TRIMMED_MEAN;
  }
}
