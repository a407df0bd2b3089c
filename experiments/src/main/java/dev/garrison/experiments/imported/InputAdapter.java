package dev.garrison.experiments.imported;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Inputs;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.DataType;
import org.tensorflow.types.TFloat32;

/**
 * Brings a batch into the form that a signature takes. An input named {@code raw_inputs} gets the
 * values as they were before scaling. A shape may lack or add axes of size 1, or be flat.
 * Immutable.
 */
final class InputAdapter {
  static final String RAW = "raw_inputs";

  private final String key;
  private final Shape declared;
  private final boolean reshapes;

  /** For each index of the last axis; empty if there is nothing to undo. */
  private final ImmutableList<Scaling> undone;

  /**
   * @throws UserException if the signature cannot take such inputs
   */
  InputAdapter(ImportedFunction function, List<Integer> sizes, Inputs inputs) {
    key = key(function);
    DeclaredTensor tensor = function.input(key);
    declared = tensor.shape();
    Shape example = Shape.of(sizes.stream().mapToLong(Integer::longValue).toArray());
    Shape batch = example.prepend(Shape.UNKNOWN_SIZE);
    reshapes =
        !batch.isCompatibleWith(declared)
            && declared.numDimensions() > 1
            && List.of(longAxes(example), List.of(example.size()))
                .contains(longAxes(declared.tail()));
    tensor.check(List.of(DataType.DT_FLOAT), reshapes ? declared : batch).checkAnyNumber();
    undone = ImmutableList.copyOf(key.equals(RAW) ? scalings(inputs) : List.of());
  }

  /** The name under which a signature takes its examples. */
  static String key(ImportedFunction function) {
    return function.takes(RAW) ? RAW : "inputs";
  }

  private static List<Long> longAxes(Shape shape) {
    return LongStream.of(shape.asArray()).filter(size -> size != 1).boxed().toList();
  }

  private static List<Scaling> scalings(Inputs inputs) {
    if (inputs instanceof ImageInputs images) {
      if (images.standardizeEach()) {
        throw new UserException("takes raw pixels, but each image is standardized by itself")
            .withRemedy("choose another preprocessing");
      }
      return images.channels().stream()
          .map(channel -> new Scaling(255 * channel.mean(), 255 * channel.deviation()))
          .toList();
    } else if (inputs instanceof TableInputs table) {
      return table.columns().stream()
          .map(column ->
              column instanceof Column.Numeric numbers
                  ? List.of(
                      ConstantColumns.includes(column)
                          ? new Scaling(numbers.scaling().mean(), 1)
                          : numbers.scaling())
                  : Collections.nCopies(column.width(), Scaling.NONE))
          .flatMap(List::stream)
          .toList();
    }
    return List.of();
  }

  /** Adds a batch to the arguments of a call. */
  void put(Ops tf, Operand<TFloat32> batch, Map<String, Operand<?>> arguments) {
    Operand<TFloat32> values =
        undone.isEmpty()
            ? batch
            : tf.math.add(
                tf.math.mul(batch, constant(tf, Scaling::deviation)), constant(tf, Scaling::mean));
    arguments.put(key, reshapes ? tf.reshape(values, tf.constant(declared.asArray())) : values);
  }

  private Operand<TFloat32> constant(Ops tf, Function<Scaling, Double> part) {
    return tf.constant(Floats.toArray(undone.stream().map(part).toList()));
  }
}
