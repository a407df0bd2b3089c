package dev.garrison.aggregators;

/** A pre-aggregator that only scales each longer row down to a fixed norm. */
interface ClippingStep {
  /** Returns that norm. */
  double threshold();
}
