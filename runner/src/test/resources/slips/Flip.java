package lab;

import dev.garrison.attacks.*;
import dev.garrison.core.*;

@Plugin(name = "flip", summary = "reverses honest rows")
public final class Flip implements ColludingAttack {
  private final String with;

  public Flip(@Arg(name = "with", value = "nothing", help = "a slip") String with) {
    this.with = with;
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    for (int i = with.equals("gap") ? 1 : 0; i < forged.length; i++) {
      float[] row = with.equals("in-place") ? view.honest().row(i) : view.honest().row(i).clone();
      for (int j = 0; j < row.length; j++) {
        row[j] *= -3;
      }
      if (with.equals("assignment")) {
        forged[i] = row;
      } else {
        System.arraycopy(row, 0, forged[i], 0, row.length);
      }
    }
  }
}
