package org.example;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Requires;
import dev.garrison.aggregators.Rules;
import dev.garrison.core.Plugin;
import dev.garrison.core.Stateful;
import java.util.Map;

/** Averages the current median with its own previous result, which checkpoints keep. */
@Plugin(name = "smoothed-median", summary = "moving average of the steps' medians")
@Requires(perF = 2, plus = 1)
public final class SmoothedMedian implements Aggregator, Stateful {
  private final Aggregator median;
  private float[] previous = {};

  public SmoothedMedian(Cohort cohort) {
    median = Rules.of("median", cohort.n(), cohort.f());
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    median.aggregate(proposals, out);
    for (int j = 0; j < previous.length; j++) {
      out[j] = out[j] / 2 + previous[j] / 2;
    }
    previous = out.clone();
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of("previous", previous);
  }

  @Override
  public void restore(Map<String, float[]> state) {
    previous = state.get("previous");
  }
}
