package dev.garrison.runner.scenarios;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.CoordinateWise;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.Plugin;

/** A user's coordinate-wise rule that zeros do not mislead. */
@Plugin(name = "own-clamped-mean", summary = "the mean of values clamped to [-1, 1]")
@CoordinateWise
public final class OwnClampedMean implements Aggregator {
  /** Builds it. */
  public OwnClampedMean() {}

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    for (int c = 0; c < out.length; c++) {
      out[c] = 0;
      for (float[] row : proposals.rows()) {
        out[c] += Math.max(-1, Math.min(1, row[c])) / proposals.count();
      }
    }
  }
}
