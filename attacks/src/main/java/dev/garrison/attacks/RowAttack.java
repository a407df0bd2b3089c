package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.Row;

/**
 * A colluding attack that works on the rows where they lie, through {@link Proposals#space} and
 * {@link Proposals#handles}. It is fast on a GPU, since no row comes to Java.
 */
public interface RowAttack extends ColludingAttack {
  /**
   * As {@link ColludingAttack#forge(AdversaryView, float[][])}.
   *
   * @param forged rows of the honest rows' space
   */
  void forge(AdversaryView view, Row[] forged);

  @Override
  default void forge(AdversaryView view, float[][] forged) {
    ForgedRows.writeIn(view.honest().space(), Row.ofEach(forged), rows -> forge(view, rows));
  }
}
