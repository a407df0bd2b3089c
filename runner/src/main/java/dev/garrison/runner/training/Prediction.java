package dev.garrison.runner.training;

import com.google.common.primitives.Floats;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import java.math.BigDecimal;
import java.math.MathContext;

/** A model's answer for one example. Immutable. */
public final class Prediction {
  private final Label meaning;
  private final float[] outputs;

  /** Takes the model's outputs over. */
  Prediction(Label meaning, float[] outputs) {
    this.meaning = meaning;
    this.outputs = outputs;
  }

  /** The name of the most probable class, or a regression's {@link #value} as text. */
  public String label() {
    return meaning instanceof Label.Value value
        ? inUnits(outputs[0], value.scaling())
        : ((Label.Classes) meaning).names().get((int) value());
  }

  /** A regression's value in the label's units, or the number of the most probable class. */
  public double value() {
    return meaning instanceof Label.Value value
        ? value.scaling().invert(outputs[0])
        : Floats.indexOf(outputs, Floats.max(outputs));
  }

  /** A probability for each class, in the schema's order; none for a regression. */
  public float[] probabilities() {
    return meaning instanceof Label.Classes ? outputs.clone() : new float[0];
  }

  /** A scaled value in the label's units, with the digits that a float can tell around the mean. */
  static String inUnits(float scaled, Scaling units) {
    double value = units.invert(scaled);
    if (units.equals(Scaling.NONE) || !Double.isFinite(value)) {
      return Float.toString((float) value);
    }
    int digits = 7 + (int) Math.min(10, Math.log10(1 + Math.abs(units.mean()) / units.deviation()));
    return BigDecimal.valueOf(value)
        .round(new MathContext(digits))
        .stripTrailingZeros()
        .toPlainString();
  }

  @Override
  public String toString() {
    return label();
  }
}
