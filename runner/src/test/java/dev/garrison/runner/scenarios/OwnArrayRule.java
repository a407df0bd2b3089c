package dev.garrison.runner.scenarios;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/** A user's rule that reads each row as an array. */
@Plugin(name = "own-array-rule", summary = "the mean, from arrays")
public final class OwnArrayRule implements Aggregator {
  @Override
  public void aggregate(Proposals proposals, float[] out) {
    Arrays.fill(out, 0);
    for (int i = 0; i < proposals.count(); i++) {
      float[] row = proposals.row(i);
      for (int j = 0; j < out.length; j++) {
        out[j] += row[j] / proposals.count();
      }
    }
  }
}
