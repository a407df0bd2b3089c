package lab;

import dev.garrison.aggregators.*;
import dev.garrison.attacks.*;
import dev.garrison.core.*;

@Plugin(name = "keep", summary = "sends a smoothed honest row")
public final class KeepingAttack extends Keepers implements ColludingAttack {
  public KeepingAttack(@Arg(name = "clones", help = "whether it clones") boolean clones) {
    super(clones);
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    for (float[] row : forged) {
      smooth(view.honest().row(0), row);
    }
  }
}
