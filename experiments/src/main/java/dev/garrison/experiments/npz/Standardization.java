package dev.garrison.experiments.npz;

import com.google.common.collect.ImmutableList;
import com.google.common.math.StatsAccumulator;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Inputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Standardizes arrays by their training examples: each column of vectors, each channel of images or
 * sequences, and a real target. The schema records that, so that predictions take raw examples too.
 */
public final class Standardization {

  private static final int WHITE = 255;

  private Standardization() {}

  /**
   * The standardized examples, which know their schema. Those with several targets stay raw.
   *
   * @param sequences whether arrays that are neither vectors nor pixels are scaled too
   */
  public static NpzData of(NpzData raw, boolean sequences) {
    Dataset train = raw.split().train();
    if (train.shape().targets() > 1) {
      return raw;
    }
    Inputs inputs = new ArrayInputs(train.shape().input());
    List<Integer> shape = inputs.shape();
    List<Scaling> scalings = List.of(Scaling.NONE);
    int channels = shape.size() == 3 ? shape.get(2) : 1;
    if (shape.size() == 1) {
      scalings = scalings(train, shape.get(0));
      inputs = table(scalings);
    } else if (shape.size() <= 3
        && (channels == 1 || channels == 3)
        && hasPixels(train)
        && hasPixels(raw.split().test())) {
      scalings = scalings(train, channels);
      inputs =
          new ImageInputs(
              shape.get(0),
              shape.get(1),
              scalings.stream()
                  .map(own -> new Scaling(own.mean() / WHITE, own.deviation() / WHITE))
                  .collect(ImmutableList.toImmutableList()),
              ImageInputs.Resize.NONE,
              false);
    } else if (sequences && !holdsBrightness(train)) {
      scalings = scalings(train, shape.getLast());
      inputs = new ArrayInputs(train.shape().input(), ImmutableList.copyOf(scalings));
    }
    return new NpzData(
        scaled(raw.split(), new Schema(inputs, label(raw)), scalings), raw.classes());
  }

  /**
   * Scales a site's arrays as a schema says that was made of other arrays. Empty if it describes
   * something else.
   */
  public static Optional<Split> by(Schema schema, Split raw) {
    DataShape shape = raw.train().shape();
    if (shape.targets() > 1 || shape.features() != schema.shape().features()) {
      return Optional.empty();
    }
    List<Scaling> scalings = new ArrayList<>();
    if (schema.inputs() instanceof TableInputs table && shape.input().size() == 1) {
      for (Column column : table.columns()) {
        if (!(column instanceof Column.Numeric numbers
            && column.name().equals("" + scalings.size()))) {
          return Optional.empty();
        }
        scalings.add(numbers.scaling());
      }
    } else if (schema.inputs() instanceof ImageInputs images
        && images.resize() == ImageInputs.Resize.NONE
        && shape.input().size() > 1
        && shape.input().subList(0, 2).equals(List.of(images.height(), images.width()))) {
      for (Scaling channel : images.channels()) {
        scalings.add(new Scaling(channel.mean() * WHITE, channel.deviation() * WHITE));
      }
    } else if (schema.inputs() instanceof ArrayInputs array
        && array.shape().equals(shape.input())) {
      scalings.addAll(array.channels().isEmpty() ? List.of(Scaling.NONE) : array.channels());
    } else {
      return Optional.empty();
    }
    return Optional.of(scaled(raw, schema, scalings));
  }

  private static Split scaled(Split raw, Schema schema, List<Scaling> scalings) {
    return new Split(
        new ScaledArrays(raw.train(), schema, scalings),
        new ScaledArrays(raw.test(), schema, scalings),
        raw.place());
  }

  private static Label label(NpzData raw) {
    Dataset train = raw.split().train();
    if (train.shape().isClassification()) {
      return new Label.Classes("label", raw.classes());
    }
    StatsAccumulator targets = new StatsAccumulator();
    targets.addAll(IntStream.range(0, train.size()).mapToDouble(train::target));
    return new Label.Value("label", scaling(targets).orElse(new Scaling(targets.mean(), 1)));
  }

  private static Inputs table(List<Scaling> scalings) {
    return new TableInputs(
        IntStream.range(0, scalings.size())
            .<Column>mapToObj(k ->
                new Column.Numeric(
                    Integer.toString(k), false, scalings.get(k), scalings.get(k).mean()))
            .collect(ImmutableList.toImmutableList()),
        ImmutableList.of(),
        TableInputs.Missing.REFUSE,
        Notation.USUAL);
  }

  /** One for each position along the last axis, which has this length. */
  private static List<Scaling> scalings(Dataset data, int length) {
    List<StatsAccumulator> all = Stream.generate(StatsAccumulator::new).limit(length).toList();
    Batch example = new Batch(data.shape(), 1);
    for (int index = 0; index < data.size(); index++) {
      data.read(index, example, 0);
      for (int k = 0; k < example.inputs().length; k++) {
        all.get(k % length).add(example.inputs()[k]);
      }
    }
    return all.stream().map(Standardization::columnScaling).toList();
  }

  /** Returns the scaling of a column of floats. A constant column is scaled to zero. */
  public static Scaling columnScaling(StatsAccumulator values) {
    return scaling(values).orElse(ConstantColumns.scaling(values.mean()));
  }

  /** Empty if the values differ by no more than rounding. */
  private static Optional<Scaling> scaling(StatsAccumulator values) {
    return values.max() - values.min() > 2 * Math.ulp((float) values.mean())
        ? Optional.of(new Scaling(values.mean(), values.populationStandardDeviation()))
        : Optional.empty();
  }

  /** Returns whether the examples are square images from 0 to 1, whose columns are no channels. */
  private static boolean holdsBrightness(Dataset data) {
    List<Integer> shape = data.shape().input();
    return shape.get(0).equals(shape.get(1)) && allMatch(data, value -> value >= 0 && value <= 1);
  }

  private static boolean hasPixels(Dataset data) {
    return allMatch(data, value -> value >= 0 && value <= WHITE && value == Math.rint(value));
  }

  private static boolean allMatch(Dataset data, DoublePredicate test) {
    Batch example = new Batch(data.shape(), 1);
    for (int index = 0; index < data.size(); index++) {
      data.read(index, example, 0);
      for (float value : example.inputs()) {
        if (!test.test(value)) {
          return false;
        }
      }
    }
    return true;
  }
}
