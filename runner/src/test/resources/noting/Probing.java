package lab;

import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.core.Plugin;

@Plugin(name = "probing", summary = "sends the defence's result on the honest rows, with notes")
public final class Probing implements ColludingAttack {
  @Override
  public void forge(AdversaryView view, float[][] forged) {
    for (float[] row : forged) {
      view.defence().aggregate(view.honest(), row);
    }
    view.note("step", view.honest().step());
    view.note("id", view.byzantine().stream().mapToDouble(id -> id).toArray());
  }
}
