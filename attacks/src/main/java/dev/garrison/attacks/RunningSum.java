package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Stateful;
import java.util.Map;

/**
 * A sum of vectors in which earlier steps may fade. It keeps a goal steady against the noise of
 * batches.
 */
final class RunningSum implements Stateful {
  private static final String NAME = "sum";

  private final KeptRow sum = new KeptRow();

  /** The sum itself, in the space and of the length of another row. The caller adds to it. */
  Row get(Row like) {
    return sum.like(like);
  }

  /** The same, after multiplying it by a factor. A sum that is not finite starts again. */
  Row faded(Row like, float memory) {
    Row row = get(like);
    if (!row.space().finite(row)[0]) {
      RowArithmetic.clear(row);
    }
    row.space().scale(memory, row, row);
    return row;
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of(NAME, sum.save());
  }

  @Override
  public void restore(Map<String, float[]> state) {
    sum.load(state, NAME);
  }
}
