package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.PairwiseDistances;

/**
 * The distances between all rows of a step, measured where the rows lie. On the heap, it keeps
 * those that an attack's next trial can reuse. One thread at a time measures.
 */
final class StepDistances {
  private final PairwiseDistances onHeap = new PairwiseDistances();

  /** Null if the last rows were on the heap. */
  private double[][] fromDevice;

  private double largest;

  void measure(Proposals step) {
    largest = Double.POSITIVE_INFINITY;
    if (!measuresOnDevice(step)) {
      step.measure(onHeap);
    }
  }

  /** As {@link #measure}, but a squared distance that overflows a float is +∞. */
  void measureInFloat(Proposals step) {
    largest = Float.MAX_VALUE;
    if (!measuresOnDevice(step)) {
      step.measureInFloat(onHeap);
    }
  }

  private boolean measuresOnDevice(Proposals step) {
    fromDevice = step.space().isHeap() ? null : step.space().squaredDistances(step.handles());
    return fromDevice != null;
  }

  int count() {
    return fromDevice == null ? onHeap.count() : fromDevice.length;
  }

  boolean isFinite(int i) {
    return fromDevice == null ? onHeap.isFinite(i) : !Double.isNaN(fromDevice[i][i]);
  }

  /** Returns ‖x_i − x_j‖² of two finite rows. */
  double squared(int i, int j) {
    if (fromDevice == null) {
      return onHeap.squared(i, j);
    }
    return fromDevice[i][j] > largest ? Double.POSITIVE_INFINITY : fromDevice[i][j];
  }
}
