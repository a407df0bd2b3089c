package org.example;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Requires;
import dev.garrison.aggregators.Rules;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/** Applies Krum to each tensor separately. */
@Plugin(name = "layer-krum", summary = "Krum on each tensor")
@Requires(perF = 2, plus = 3)
public final class LayerKrum implements Aggregator {
  private final Aggregator krum;
  private final ParameterRanges ranges;

  public LayerKrum(Cohort cohort, ParameterRanges ranges) {
    this.krum = Rules.of("krum", cohort.n(), cohort.f());
    this.ranges = ranges;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    float[][] parts = new float[proposals.count()][];
    for (ParameterRanges.Tensor tensor : ranges.layout(out.length)) {
      Arrays.setAll(parts, i -> Arrays.copyOfRange(proposals.row(i), tensor.from(), tensor.to()));
      float[] chosen = krum.aggregate(parts);
      System.arraycopy(chosen, 0, out, tensor.from(), chosen.length);
    }
  }
}
