package org.example;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/** Takes the row that lowers the loss of the server's own examples most. */
@Plugin(name = "best-row", summary = "the proposal that lowers the trusted loss most, if any does")
public final class BestRow implements Aggregator {
  private final ServerParameters server;
  private final TrustedGradient trusted;

  public BestRow(ServerParameters server, TrustedGradient trusted) {
    this.server = server;
    this.trusted = trusted;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    float[] x = new float[out.length];
    server.copyTo(x);
    float rate = server.rate();
    float least = trusted.loss(x);
    int best = -1;
    float[] moved = new float[x.length];
    for (int i = 0; i < proposals.count(); i++) {
      float[] row = proposals.row(i);
      boolean finite = true;
      for (int j = 0; j < x.length; j++) {
        moved[j] = x[j] - rate * row[j];
        finite &= Float.isFinite(moved[j]);
      }
      // Check both: a finite row can overflow the loss, and a ReLU can hide an infinite weight.
      float loss = finite ? trusted.loss(moved) : Float.NaN;
      if (Float.isFinite(loss) && loss < least) {
        least = loss;
        best = i;
      }
    }
    Arrays.fill(out, 0);
    for (int i = 0; i < proposals.count(); i++) {
      if (i == best) {
        System.arraycopy(proposals.row(i), 0, out, 0, out.length);
      } else {
        proposals.exclude(i);
      }
    }
  }
}
