package dev.garrison.aggregators;

public final class Median implements Aggregator {
  public Median(Cohort cohort) {}

  public native void aggregate(Proposals proposals, float[] out);
}
