package dev.garrison.experiments.calibration;

import dev.garrison.experiments.Parameters;
import java.util.List;
import java.util.Map;

/**
 * Amounts to add to the output bias in a vector of parameters. Immutable.
 *
 * @param byStart the amounts by the position of the first; an ensemble has an entry for each model
 */
public record BiasShift(Map<Integer, List<Float>> byStart) {
  /** Changes nothing. */
  public static final BiasShift NONE = new BiasShift(Map.of());

  /** Returns whether there is nothing to add. */
  public boolean isEmpty() {
    return byStart.isEmpty();
  }

  /** Returns the shifted model with the same running averages. The caller closes both models. */
  public Parameters applyTo(Parameters model) {
    if (isEmpty()) {
      return model.retain();
    }
    float[] values = model.toArray();
    return Parameters.copyOf(add(1, values)).withStateOf(model);
  }

  /** Returns a shifted copy. */
  public float[] addedTo(float[] values) {
    return add(1, values.clone());
  }

  /** Returns a copy that this shift turns back into the given values, apart from rounding. */
  public float[] subtractedFrom(float[] values) {
    return add(-1, values.clone());
  }

  private float[] add(int sign, float[] values) {
    byStart.forEach((start, amounts) -> {
      for (int k = 0; k < amounts.size(); k++) {
        values[start + k] += sign * amounts.get(k);
      }
    });
    return values;
  }
}
