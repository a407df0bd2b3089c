package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * Layers one after the other, batch first, images as [height, width, channels]: what a {@link
 * LayeredModel} is made of. Immutable, any thread.
 */
public final class Layers {
  private final WeightInit start;
  private final ImmutableList<Layer> layers;

  private Layers(WeightInit start, ImmutableList<Layer> layers) {
    this.start = start;
    this.layers = layers;
  }

  /** None yet, those to come with biases of zero. */
  public static Layers none() {
    return none(WeightInit.ZERO_BIAS);
  }

  /** None yet, those to come with weights that begin as given. */
  static Layers none(WeightInit start) {
    return new Layers(start, ImmutableList.of());
  }

  /** One layer; those to come have biases of zero. */
  static Layers of(Layer layer) {
    return none().and(layer);
  }

  /** A full connection with bias, rectified. The input is flattened. */
  public Layers denseRelu(String name, int units) {
    return and(new Dense(name, units, true, start, false)).relu();
  }

  /** A full connection with bias that ends the net. The input is flattened. */
  public Layers dense(String name, int units) {
    return and(new Dense(name, units, false, start, false));
  }

  /** A convolution with bias, stride 1, without padding; some rectifier follows. */
  public Layers conv(String name, int side, int filters) {
    return conv(name, side, filters, Border.INSIDE);
  }

  /** As {@link #conv}, rectified, padded with zeros so that height and width stay the same. */
  public Layers paddedConvRelu(String name, int side, int filters) {
    return conv(name, side, filters, Border.SAME).relu();
  }

  private Layers conv(String name, int side, int filters, Border border) {
    return and(new Convolution(name, Window.of(side, 1, border), filters, start, true));
  }

  /** Maximum of every 2×2 square. */
  public Layers maxPool() {
    return and(new Pool(Pool.Kind.MAXIMUM, Window.of(2, 2, Border.INSIDE)));
  }

  /** Negative values become zero. */
  public Layers relu() {
    return and(Activation.RELU);
  }

  /**
   * Normalizes images channel by channel: by the batch in training, by running averages in
   * evaluation.
   */
  public Layers batchNormalization(String name) {
    return and(BatchNormalization.of(name));
  }

  /** In training drops values with this probability, in (0, 1). */
  public Layers dropout(float rate) {
    return and(new Dropout(rate, false));
  }

  /** In training keeps values with this probability, in (0, 1]. */
  Layers keep(double probability) {
    return probability == 1 ? this : dropout((float) (1 - probability));
  }

  /** Mean over all positions of an image, channel by channel. */
  Layers mean() {
    return and(new GlobalAveragePool());
  }

  /** One more layer. */
  Layers and(Layer layer) {
    return and(new Layers(start, ImmutableList.of(layer)));
  }

  /** More layers. */
  Layers and(Layers more) {
    return new Layers(
        start, ImmutableList.<Layer>builder().addAll(layers).addAll(more.layers).build());
  }

  /** As {@link Layer#outputShape}, of all layers. */
  Optional<List<Integer>> outputShape(List<Integer> input) {
    Optional<List<Integer>> shape = Optional.of(input);
    for (Layer layer : layers) {
      shape = shape.flatMap(layer::outputShape);
    }
    return shape;
  }

  /** As {@link Layer#weights}, of all layers. */
  ImmutableList<Weight> weights(List<Integer> input) {
    return collect(input, Layer::weights);
  }

  /** As {@link Layer#state}, of all layers. */
  ImmutableList<Weight> state(List<Integer> input) {
    return collect(input, Layer::state);
  }

  private ImmutableList<Weight> collect(
      List<Integer> input, BiFunction<Layer, List<Integer>, List<Weight>> part) {
    ImmutableList.Builder<Weight> all = ImmutableList.builder();
    List<Integer> shape = input;
    for (Layer layer : layers) {
      all.addAll(part.apply(layer, shape));
      shape = after(layer, shape);
    }
    return all.build();
  }

  /**
   * As {@link Layer#apply}, of all layers.
   *
   * @param first number of the first layer
   */
  Operand<TFloat32> outputs(Pass pass, Operand<TFloat32> inputs, List<Integer> input, long first) {
    List<Integer> shape = input;
    Operand<TFloat32> values = inputs;
    List<Layer> ordered = poolsFirst();
    for (int i = 0; i < layers.size(); i++) {
      values = ordered.get(i).apply(pass, values, shape, first + i);
      shape = after(ordered.get(i), shape);
    }
    return values;
  }

  /**
   * A maximum of rectified values is the rectified maximum, which leaves fewer values to rectify.
   */
  private List<Layer> poolsFirst() {
    List<Layer> ordered = new ArrayList<>(layers);
    for (int i = 1; i < ordered.size(); i++) {
      if (ordered.get(i - 1) == Activation.RELU
          && ordered.get(i) instanceof Pool pool
          && pool.kind() == Pool.Kind.MAXIMUM) {
        Collections.swap(ordered, i - 1, i);
      }
    }
    return ordered;
  }

  /**
   * The number of the first layer on a path inside another layer. Layers have at most 100 paths of
   * at most 1000 layers.
   *
   * @param number of the layer that has the path
   * @param path counted from 0
   */
  static long first(long number, int path) {
    return (100 * (number + 1) + path) * 1000;
  }

  private static List<Integer> after(Layer layer, List<Integer> shape) {
    return layer
        .outputShape(shape)
        .orElseThrow(
            () -> new IllegalArgumentException("data: too small or no image, got " + shape));
  }
}
