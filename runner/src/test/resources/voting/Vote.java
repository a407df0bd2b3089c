package lab;

import dev.garrison.aggregators.*;
import dev.garrison.core.*;

/** The bundled majority vote, with a count of its calls that it may misuse. */
@Plugin(name = "own-vote", summary = "the commonest sign of each coordinate")
public final class Vote implements Aggregator {
  private static int calls;
  private final String with;

  public Vote(@Arg(name = "with", value = "nothing", help = "a slip") String with) {
    this.with = with;
  }

  @Override
  public void aggregate(Proposals rows, float[] out) {
    float length = with.equals("static") ? 1 + 1f / ++calls : 1;
    for (int j = 0; j < out.length; j++) {
      float sum = 0;
      for (int i = 0; i < rows.count(); i++) {
        sum += Math.signum(rows.row(i)[j]);
      }
      out[j] = length * Math.signum(sum);
    }
  }
}
