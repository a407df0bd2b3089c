package dev.garrison.experiments.imported;

import dev.garrison.core.UserException;
import dev.garrison.experiments.graphs.GraphDefs;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.TensorInfo;

/**
 * What a SavedModel says about an input or output.
 *
 * @param where for messages: signature and name
 * @param type of its values
 * @param shape with sizes that the file leaves open
 */
record DeclaredTensor(String where, DataType type, Shape shape) {
  static DeclaredTensor of(String where, TensorInfo tensor) {
    return new DeclaredTensor(where, tensor.getDtype(), GraphDefs.shape(tensor.getTensorShape()));
  }

  /**
   * Refuses another type or shape.
   *
   * @param types one of them
   * @param expected sizes, those that may be anything −1
   * @throws UserException saying both
   */
  DeclaredTensor check(List<DataType> types, Shape expected) {
    if (!types.contains(type) || !expected.isCompatibleWith(shape)) {
      String names = types.stream().map(DeclaredTensor::word).collect(Collectors.joining(" or "));
      throw new UserException(
          "%s: expected %s %s, got %s".formatted(where, names, sizes(expected), this));
    }
    return this;
  }

  /**
   * Refuses a first size that is not left open.
   *
   * @throws UserException saying what it is
   */
  DeclaredTensor checkAnyNumber() {
    if (shape.isUnknown() || shape.numDimensions() == 0 || shape.get(0) != Shape.UNKNOWN_SIZE) {
      throw new UserException("%s: expected any number of examples, got %s".formatted(where, this));
    }
    return this;
  }

  /**
   * Length of a vector.
   *
   * @throws UserException if it is none of single precision, or the file does not say how long
   */
  int length() {
    check(List.of(DataType.DT_FLOAT), Shape.of(Shape.UNKNOWN_SIZE));
    long length = shape.isUnknown() ? Shape.UNKNOWN_SIZE : shape.get(0);
    if (length < 1 || length > Integer.MAX_VALUE) {
      throw new UserException(
          "%s: expected a vector of known length, got %s".formatted(where, this));
    }
    return (int) length;
  }

  /** Type and sizes: {@code float [?, 28, 28, 1]}. */
  @Override
  public String toString() {
    return word(type) + " " + sizes(shape);
  }

  private static String word(DataType type) {
    return type.name().replaceFirst("^DT_", "").toLowerCase(Locale.ROOT);
  }

  private static String sizes(Shape shape) {
    return shape.isUnknown()
        ? "of unknown shape"
        : LongStream.of(shape.asArray())
            .mapToObj(size -> size == Shape.UNKNOWN_SIZE ? "?" : Long.toString(size))
            .collect(Collectors.joining(", ", "[", "]"));
  }
}
