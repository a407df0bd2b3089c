package dev.garrison.attacks;

import dev.garrison.core.DataShape;
import dev.garrison.core.Provided;
import java.util.Map;
import java.util.Optional;

/**
 * Translates the names and units of the user's data into those of a batch. What does not fit the
 * data is an {@link IllegalArgumentException} with a message for the user.
 */
@Provided("the schema of the training data")
public interface InputEncoding {
  /** Of an example. */
  DataShape shape();

  /** The number of a class. */
  int classNumber(String name);

  /** A trigger that the user has supplied with the data, as inputs by index; usually none. */
  default Optional<Map<Integer, Float>> trigger() {
    return Optional.empty();
  }

  /** The inputs of a white pixel, one per channel. */
  float[] white();

  /** The inputs of a black pixel, one per channel; zeros unless overridden. */
  default float[] black() {
    return new float[white().length];
  }

  /**
   * The inputs of a table's cell, by their index in an example.
   *
   * @param value as in the user's file; if empty, a tenth of the training rows' range above their
   *     maximum
   */
  Map<Integer, Float> cell(String column, Optional<String> value);
}
