package org.example;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.core.Plugin;

/** The geometric median behind nearest-neighbour mixing, scaled to length one. */
@Plugin(name = "normalized", summary = "another defence's result, scaled to length one")
public final class Normalized implements Aggregator {
  private final Aggregator inner;

  public Normalized(Cohort cohort) {
    inner = Rules.of("nnm geometric-median", cohort.n(), cohort.f());
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    inner.aggregate(proposals, out);
    double squared = 0;
    for (float value : out) {
      squared += (double) value * value;
    }
    double norm = Math.sqrt(squared);
    for (int j = 0; j < out.length && norm > 0; j++) {
      out[j] = (float) (out[j] / norm);
    }
  }
}
