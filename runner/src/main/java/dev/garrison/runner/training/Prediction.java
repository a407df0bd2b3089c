package dev.garrison.runner.training;

import com.google.common.primitives.Floats;
import dev.garrison.core.UserException;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A model's answer for one example. If the model has several outputs, use {@link #values} or {@link
 * #targets}; the methods for a single answer then throw a {@link UserException}. Immutable.
 */
public final class Prediction {
  private final Label meaning;
  private final float[] outputs;

  /** Takes the model's outputs over. */
  Prediction(Label meaning, float[] outputs) {
    this.meaning = meaning;
    this.outputs = outputs;
  }

  /** Returns an answer for each target, in row-major order. Most models have one target. */
  public List<Prediction> targets() {
    int width = width();
    return outputs.length == width
        ? List.of(this)
        : IntStream.range(0, outputs.length / width)
            .mapToObj(k ->
                new Prediction(meaning, Arrays.copyOfRange(outputs, k * width, (k + 1) * width)))
            .toList();
  }

  /** Returns the {@link #value} of each target. */
  public double[] values() {
    return targets().stream().mapToDouble(Prediction::value).toArray();
  }

  private int width() {
    return meaning instanceof Label.Classes classes ? classes.names().size() : 1;
  }

  private void checkOneTarget() {
    if (outputs.length != width()) {
      throw new UserException(
          "the model has %d outputs per example; use Prediction.values() or targets()"
              .formatted(outputs.length / width()));
    }
  }

  /** The name of the most probable class, or a regression's {@link #value} as text. */
  public String label() {
    checkOneTarget();
    return meaning instanceof Label.Value value
        ? inUnits(outputs[0], value.scaling())
        : ((Label.Classes) meaning).names().get((int) value());
  }

  /** A regression's value in the label's units, or the number of the most probable class. */
  public double value() {
    checkOneTarget();
    return meaning instanceof Label.Value value
        ? value.scaling().invert(outputs[0])
        : Floats.indexOf(outputs, Floats.max(outputs));
  }

  /** A probability for each class, in the schema's order; none for a regression. */
  public float[] probabilities() {
    checkOneTarget();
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
    return outputs.length == width() ? label() : targets().toString();
  }
}
