package dev.garrison.experiments;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Floats;
import dev.garrison.experiments.graphs.PixelOps;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.Stack;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TString;
import org.tensorflow.types.TUint8;
import org.tensorflow.types.family.TType;

/**
 * The two ends of an export's signature {@code raw}: from raw examples to the model's inputs, and
 * from its outputs to the label. TFLite has all of these operations built in. One thread.
 */
final class RawSignature {
  private final Ops tf;
  private final Schema schema;
  private final SchemaAnnotations annotations;
  private final Map<String, Operand<?>> inputs = new LinkedHashMap<>();
  private final Map<String, String> keys = new HashMap<>();
  private final Map<String, Operand<TFloat32>> numberInputs = new HashMap<>();
  private final Operand<TFloat32> encoded;

  RawSignature(Ops tf, Schema schema, SchemaAnnotations annotations) {
    this.tf = tf;
    this.schema = schema;
    this.annotations = annotations;
    if (schema.inputs() instanceof TableInputs table) {
      keys.putAll(InputKeys.of(table));
      encoded = table(table);
    } else if (schema.inputs() instanceof ImageInputs image) {
      encoded = image(image);
    } else {
      encoded = array(((ArrayInputs) schema.inputs()).channels());
    }
  }

  /** The signature's inputs by key. */
  Map<String, Operand<?>> inputs() {
    return inputs;
  }

  /** What the model gets. */
  Operand<TFloat32> encoded() {
    return encoded;
  }

  /** The signature's outputs by key, for those of {@code serving_default}. */
  Map<String, Operand<?>> outputs(Operand<TFloat32> answers, int targets) {
    if (schema.label() instanceof Label.Classes classes) {
      Operand<TString> names = tf.array(classes.names().toArray(String[]::new));
      return ImmutableMap.of(
          "prediction",
          tf.gather(names, tf.math.argMax(answers, tf.constant(-1)), tf.constant(0)),
          ModelExport.PROBABILITIES,
          answers);
    }
    Scaling units = ((Label.Value) schema.label()).scaling();
    Operand<TFloat32> spread =
        tf.math.mul(
            tf.reshape(answers, targets == 1 ? tf.array(-1) : tf.array(-1, targets)),
            tf.constant((float) units.deviation()));
    return Map.of("prediction", tf.math.add(spread, tf.constant((float) units.mean())));
  }

  private <T extends TType> Operand<T> input(String key, Class<T> type, Shape shape) {
    Operand<T> input =
        tf.withName("input" + inputs.size()).placeholder(type, Placeholder.shape(shape));
    inputs.put(key, input);
    return input;
  }

  private Operand<TFloat32> array(List<Scaling> channels) {
    Operand<TFloat32> raw =
        input(ModelExport.INPUT, TFloat32.class, ModelGraph.inputShape(schema.shape()));
    return channels.isEmpty()
        ? raw
        : tf.math.div(
            tf.math.sub(raw, each(channels, Scaling::mean)), each(channels, Scaling::deviation));
  }

  private Operand<TFloat32> image(ImageInputs image) {
    PixelOps ops = new PixelOps(tf, image);
    boolean anySize = image.resize() != ImageInputs.Resize.NONE;
    Shape shape =
        anySize
            ? Shape.of(-1, -1, -1, image.channels().size())
            : ModelGraph.inputShape(schema.shape());
    Operand<TFloat32> pixels = tf.dtypes.cast(input("pixels", TUint8.class, shape), TFloat32.class);
    return ops.normalized(anySize ? ops.resized(pixels) : pixels);
  }

  private Operand<TFloat32> table(TableInputs table) {
    List<Operand<TFloat32>> parts = new ArrayList<>();
    List<Column.Numeric> adjacent = new ArrayList<>();
    Map<String, String> marks = MissingMarks.sources(table);
    for (Column column : table.columns()) {
      if (column instanceof Column.Numeric numeric) {
        adjacent.add(numeric);
      } else if (column.width() > 0) {
        numbers(adjacent).ifPresent(parts::add);
        adjacent.clear();
        if (column instanceof Column.Categorical words) {
          parts.add(
              marks.containsKey(column.name())
                  ? mark(marks.get(column.name()), MissingMarks.values(words))
                  : oneHot(words));
        } else {
          // TFLite can neither split nor hash a text, so the caller does
          parts.add(input(keys.get(column.name()), TFloat32.class, Shape.of(-1, column.width())));
        }
      }
    }
    numbers(adjacent).ifPresent(parts::add);
    return parts.size() == 1 ? parts.get(0) : tf.concat(parts, tf.constant(1));
  }

  /** Scales adjacent columns together, which keeps the graph of a wide table small. */
  private Optional<Operand<TFloat32>> numbers(List<Column.Numeric> columns) {
    if (columns.isEmpty()) {
      return Optional.empty();
    }
    List<Operand<TFloat32>> cells = new ArrayList<>();
    columns.forEach(column -> cells.add(cells(column.name())));
    Operand<TFloat32> rows = tf.stack(cells, Stack.axis(1L));
    Operand<TFloat32> filled =
        tf.select(tf.math.isNan(rows), each(columns, Column.Numeric::fill), rows);
    return Optional.of(
        tf.math.div(
            tf.math.sub(filled, each(columns, column -> column.scaling().mean())),
            each(columns, column -> column.scaling().deviation())));
  }

  private Operand<TFloat32> given(String column) {
    return numberInputs.computeIfAbsent(
        keys.get(column), key -> input(key, TFloat32.class, Shape.of(-1)));
  }

  /** Turns a column's placeholders into NaN. */
  private Operand<TFloat32> cells(String column) {
    Operand<TFloat32> cells = given(column);
    for (double value : annotations.treatment().placeholdersOf(column)) {
      cells =
          tf.select(
              tf.math.equal(cells, tf.constant((float) value)), tf.constant(Float.NaN), cells);
    }
    return cells;
  }

  private Operand<TFloat32> mark(String column, List<Double> placeholders) {
    if (!placeholders.isEmpty()) {
      Operand<TFloat32> cells = tf.expandDims(given(column), tf.constant(1));
      return tf.dtypes.cast(
          tf.math.equal(cells, tf.constant(Floats.toArray(placeholders))), TFloat32.class);
    }
    return tf.expandDims(
        tf.dtypes.cast(tf.math.isNan(cells(column)), TFloat32.class), tf.constant(1));
  }

  private <T> Operand<TFloat32> each(List<T> columns, Function<T, Double> value) {
    return tf.constant(Floats.toArray(columns.stream().map(value).toList()));
  }

  private Operand<TFloat32> oneHot(Column.Categorical column) {
    Operand<TString> cells =
        tf.expandDims(input(keys.get(column.name()), TString.class, Shape.of(-1)), tf.constant(1));
    return tf.dtypes.cast(
        tf.math.equal(
            cells,
            annotations.constantWords().contains(column.name())
                ? cells
                : tf.array(column.categories().toArray(String[]::new))),
        TFloat32.class);
  }
}
