package dev.garrison.aggregators;

import java.util.Arrays;

/** The radius τ of the rules that clip around a centre. */
final class ClippingRadius {
  static final String HELP =
      "clipping radius, or auto for the proposals' median distance from the centre";

  private ClippingRadius() {}

  /**
   * The lower median of n distances, given by their squares. With n ≥ 2f + 1 it lies between two
   * honest ones, so f liars can neither inflate it nor shrink it to nothing.
   */
  static double median(double[] squared) {
    return Math.sqrt(Arrays.stream(squared).sorted().toArray()[(squared.length - 1) / 2]);
  }

  /** min(1, τ / distance), also where both are 0. */
  static double share(double tau, double squaredDistance) {
    return squaredDistance == 0 ? 1 : Math.min(1, tau / Math.sqrt(squaredDistance));
  }
}
