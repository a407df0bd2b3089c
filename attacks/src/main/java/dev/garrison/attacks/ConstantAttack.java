package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;

/** An attack whose rows are all the same, at every step. */
abstract class ConstantAttack implements RowAttack {
  private final FixedRow onDevice = new FixedRow(this::fill);

  /** Writes the row. */
  abstract void fill(float[] row);

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    for (Row row : forged) {
      if (row.space().isHeap()) {
        fill(row.values());
      } else {
        onDevice.like(row).copyTo(row);
      }
    }
  }
}
