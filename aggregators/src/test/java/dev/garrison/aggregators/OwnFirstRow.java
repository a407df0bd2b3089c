package dev.garrison.aggregators;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/** A rule that is not bundled, and lies in a folder of the class path. */
@Plugin(name = "own-first-row", summary = "a multiple of the first row")
public final class OwnFirstRow implements Aggregator {
  private final int factor;

  public OwnFirstRow(@Arg(name = "factor", value = "1", help = "the multiple") int factor) {
    this.factor = factor;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    for (int j = 0; j < out.length; j++) {
      out[j] = factor * proposals.row(0)[j];
    }
  }
}
