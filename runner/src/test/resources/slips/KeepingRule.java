package lab;

import dev.garrison.aggregators.*;
import dev.garrison.attacks.*;
import dev.garrison.core.*;

@Plugin(name = "keep", summary = "smooths the first row")
public final class KeepingRule extends Keepers implements Aggregator {
  public KeepingRule(@Arg(name = "clones", help = "whether it clones") boolean clones) {
    super(clones);
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    smooth(proposals.row(0), out);
  }
}
