package dev.garrison.cluster.attack;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Suppliers;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.attacks.InputEncoding;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.TableInputs;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;

/** Encodes an attack's classes and trigger by the schema of the clean training data. */
final class SchemaEncoding implements InputEncoding {
  private static final int NAMES_SHOWN = 12;

  private final Experiment experiment;
  private final Supplier<DoubleSummaryStatistics> allInputs =
      Suppliers.memoize(() -> range(0, shape().features()));

  SchemaEncoding(Experiment experiment) {
    this.experiment = experiment;
  }

  @Override
  public DataShape shape() {
    return experiment.train().shape();
  }

  /** A position serves as a name, unless some class is named by a number. */
  @Override
  public int classNumber(String name) {
    if (!(experiment.schema().label() instanceof Label.Classes classes) || shape().targets() > 1) {
      throw new IllegalArgumentException("needs a classification with one class per example");
    }
    List<String> names = classes.names();
    int number = names.indexOf(name);
    if (number < 0 && names.stream().allMatch(one -> Doubles.tryParse(one) == null)) {
      number = position(name, names.size());
    }
    checkArgument(
        number >= 0,
        "there is no class \"%s\"; as source or target, give one of %s",
        name,
        some(names));
    return number;
  }

  @Override
  public float[] white() {
    return pixel(true);
  }

  @Override
  public float[] black() {
    return pixel(false);
  }

  /** Arrays have no units, so their white and black are the extremes that occur. */
  private float[] pixel(boolean white) {
    if (experiment.schema().inputs() instanceof ImageInputs image) {
      checkArgument(
          !image.standardizeEach(),
          "images that are standardized one by one have no fixed white for the trigger; choose another preprocessing");
      return Floats.toArray(
          image.channels().stream().map(channel -> channel.apply(white ? 1 : 0)).toList());
    }
    List<Integer> sizes = shape().input();
    float[] pixel = new float[sizes.size() > 2 ? sizes.get(2) : 1];
    Arrays.fill(pixel, (float) (white ? allInputs.get().getMax() : allInputs.get().getMin()));
    return pixel;
  }

  @Override
  public Map<Integer, Float> cell(String name, Optional<String> value) {
    if (!(experiment.schema().inputs() instanceof TableInputs table)) {
      int index = position(name, shape().features());
      checkArgument(
          index >= 0,
          "there is no column \"%s\"; give an input's index, 0 to %s",
          name,
          shape().features() - 1);
      return number(index, new Column.Numeric(name, false, Scaling.NONE, 0), value);
    }
    checkArgument(
        !name.equals(experiment.schema().label().name()),
        "\"%s\" is the label; name an input column",
        name);
    int index = 0;
    for (Column column : table.columns()) {
      if (column.name().equals(name)) {
        if (ConstantColumns.includes(column) && value.isPresent()) {
          LogManager.getLogger()
              .warn(
                  "column \"{}\" is constant in training and left out, so a trigger in it has no effect",
                  name);
          return Map.of(index, 0f);
        }
        checkArgument(
            !(column instanceof Column.Sparse),
            "column \"%s\" holds text, which takes no trigger; name another column",
            name);
        return column instanceof Column.Numeric numeric
            ? number(index, numeric, value)
            : category(index, (Column.Categorical) column, value);
      }
      index += column.width();
    }
    throw new IllegalArgumentException(
        "there is no input column \"%s\"; give one of %s"
            .formatted(name, some(table.columns().stream().map(Column::name).toList())));
  }

  private Map<Integer, Float> number(int index, Column.Numeric column, Optional<String> value) {
    if (value.isPresent()) {
      float input = column.scaling().apply(parse(column, value.get()));
      checkArgument(
          Float.isFinite(input),
          "column \"%s\": expected a finite number, got %s",
          column.name(),
          value.get());
      return Map.of(index, input);
    }
    DoubleSummaryStatistics seen = range(index, index + 1);
    checkArgument(
        seen.getMin() < seen.getMax(),
        "column \"%s\" is constant; give it a value with =",
        column.name());
    return Map.of(index, (float) (seen.getMax() + 0.1 * (seen.getMax() - seen.getMin())));
  }

  private static double parse(Column.Numeric column, String text) {
    try {
      return column.date() ? (double) LocalDate.parse(text).toEpochDay() : Double.parseDouble(text);
    } catch (DateTimeParseException | NumberFormatException e) {
      throw new IllegalArgumentException(
          "column \"%s\": expected %s, got \"%s\""
              .formatted(column.name(), column.date() ? "a date as YYYY-MM-DD" : "a number", text),
          e);
    }
  }

  private static Map<Integer, Float> category(
      int index, Column.Categorical column, Optional<String> value) {
    int chosen = value.map(column.categories()::indexOf).orElse(-1);
    checkArgument(
        chosen >= 0,
        "column \"%s\" needs one of its categories after =: %s",
        column.name(),
        some(column.categories()));
    Map<Integer, Float> inputs = new HashMap<>();
    for (int k = 0; k < column.width(); k++) {
      inputs.put(index + k, k == chosen ? 1f : 0f);
    }
    return inputs;
  }

  /** Of the inputs [from, to) over all training examples. */
  private DoubleSummaryStatistics range(int from, int to) {
    DoubleSummaryStatistics seen = new DoubleSummaryStatistics();
    Dataset train = experiment.train();
    if (train.access() == ExampleAccess.STREAMED) {
      throw new UserException(
          "needs the range of all workers' rows, which shards do not give; try it on a sample");
    }
    Batch example = new Batch(shape(), 1);
    for (int i = 0; i < train.size(); i++) {
      train.read(i, example, 0);
      for (int k = from; k < to; k++) {
        seen.accept(example.inputs()[k]);
      }
    }
    return seen;
  }

  /** Negative unless the text is a number below the count. */
  private static int position(String text, int count) {
    Integer number = Ints.tryParse(text);
    return number != null && number < count ? number : -1;
  }

  private static String some(List<String> names) {
    return String.join(", ", names.subList(0, Math.min(NAMES_SHOWN, names.size())))
        + (names.size() > NAMES_SHOWN ? ", ..." : "");
  }
}
