package lab;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.gossip.*;
import dev.garrison.core.*;

@Plugin(name = "mix", summary = "the clipped mean of a neighbourhood")
public final class Mix implements MixingRule {
  private final String with;

  public Mix(@Arg(name = "with", value = "nothing", help = "a slip") String with) {
    this.with = with;
  }

  @Override
  public void mix(Neighbourhood seen, float[] out) {
    new Mean(with, null).aggregate(Proposals.of(seen.rows()), out);
  }
}
