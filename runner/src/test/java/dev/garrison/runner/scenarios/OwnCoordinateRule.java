package dev.garrison.runner.scenarios;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.CoordinateWise;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Weights;
import dev.garrison.core.Plugin;

/** A coordinate-wise rule as somebody else might write it. */
@Plugin(name = "own-coordinate-rule", summary = "the median")
@CoordinateWise
public final class OwnCoordinateRule implements Aggregator {
  private final Aggregator median;

  /** Builds it. */
  public OwnCoordinateRule(Cohort cohort) {
    median = new Median(cohort, Weights.equal());
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    median.aggregate(proposals, out);
  }
}
