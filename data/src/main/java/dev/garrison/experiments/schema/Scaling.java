package dev.garrison.experiments.schema;

/**
 * A model sees x as (x − mean) / deviation, computed in double precision.
 *
 * @param mean finite
 * @param deviation finite and more than 0
 */
public record Scaling(double mean, double deviation) {
  /** Leaves values as they are. */
  public static final Scaling NONE = new Scaling(0, 1);

  /** Checks the ranges. */
  public Scaling {
    Checks.finite("mean", mean);
    Checks.finite("deviation", deviation);
    if (deviation <= 0) {
      throw new IllegalArgumentException("deviation: expected more than 0, got " + deviation);
    }
  }

  /** What the model sees of a raw value. */
  public float apply(double raw) {
    return (float) ((raw - mean) / deviation);
  }

  /** A model's value in the raw units. */
  public double invert(double scaled) {
    return scaled * deviation + mean;
  }
}
