package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import java.util.stream.IntStream;

/** What a model predicts. Immutable. */
public sealed interface Label {
  /** Its column in a table; elsewhere {@code label}. */
  String name();

  /** Classes that are named by their numbers, or an unscaled value. */
  static Label of(DataShape shape) {
    return shape.isClassification()
        ? new Classes(
            "label",
            IntStream.range(0, shape.classes())
                .mapToObj(Integer::toString)
                .collect(ImmutableList.toImmutableList()))
        : new Value("label", Scaling.NONE);
  }

  /**
   * One of several classes.
   *
   * @param name of the label
   * @param names of the classes in the order of the model's outputs; at least two
   */
  record Classes(String name, ImmutableList<String> names) implements Label {
    /** Checks their number. Names may repeat, as ImageNet's do. */
    public Classes {
      if (names.size() < 2) {
        throw new IllegalArgumentException("classes: expected at least 2, got " + names.size());
      }
    }
  }

  /**
   * A real value.
   *
   * @param name of the label
   * @param scaling from the label's units to the model's
   */
  record Value(String name, Scaling scaling) implements Label {}
}
