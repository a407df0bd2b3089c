package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.SplittableRandom;

/** The usual ways for weights to start. The same seed gives the same bits on every machine. */
public final class Initializers {
  private Initializers() {}

  /** All zeros: biases. */
  public static Initializer zeros() {
    return constant(0);
  }

  /** All ones: scales of a normalization. */
  public static Initializer ones() {
    return constant(1);
  }

  /** The same value everywhere: biases that keep rectifiers open at first. */
  public static Initializer constant(float value) {
    return (random, parameters, from, to) -> Arrays.fill(parameters, from, to, value);
  }

  /**
   * Uniform on ±1/√fanIn: PyTorch's default for kernels and biases of linear layers and
   * convolutions, where it is written as He's initialization with a slope of √5.
   *
   * @param fanIn inputs of one unit
   */
  public static Initializer fanInUniform(int fanIn) {
    return uniform(1 / Math.sqrt(fanIn));
  }

  /**
   * Uniform on ±√(6 / (fanIn + fanOut)): keeps the variance of activations and of gradients through
   * a layer without rectifier. Glorot and Bengio 2010.
   *
   * @param fanIn inputs of one unit
   * @param fanOut units that one input feeds
   */
  public static Initializer glorotUniform(int fanIn, int fanOut) {
    return uniform(Math.sqrt(6.0 / ((double) fanIn + fanOut)));
  }

  private static Initializer uniform(double limit) {
    return (random, parameters, from, to) -> {
      for (int i = from; i < to; i++) {
        parameters[i] = (float) (limit * (2 * random.nextDouble() - 1));
      }
    };
  }

  /**
   * Normal with mean 0 and variance 2 / fan. With a unit's inputs as fan it keeps the variance of
   * activations through a layer whose outputs are rectified; with the units that an input feeds,
   * that of gradients. He, Zhang, Ren and Sun 2015.
   *
   * @param fan inputs of one unit (fan-in), or units that one input feeds (fan-out)
   */
  public static Initializer heNormal(int fan) {
    return normal(Math.sqrt(2.0 / fan));
  }

  /**
   * Normal with mean 0.
   *
   * @param deviation above 0
   */
  public static Initializer normal(double deviation) {
    return (random, parameters, from, to) -> {
      Normals normals = new Normals(random, deviation);
      for (int i = from; i < to; i++) {
        parameters[i] = (float) normals.next();
      }
    };
  }

  /**
   * Normal with mean 0, drawn again where it is beyond two deviations: TensorFlow's truncated
   * normal.
   *
   * @param deviation before any is drawn again, above 0
   */
  public static Initializer truncatedNormal(double deviation) {
    return (random, parameters, from, to) -> {
      Normals normals = new Normals(random, deviation);
      for (int i = from; i < to; i++) {
        double value = normals.next();
        while (Math.abs(value) > 2 * deviation) {
          value = normals.next();
        }
        parameters[i] = (float) value;
      }
    };
  }

  /**
   * First value of every parameter. Each weight has a sequence of its own, so that a change to one
   * leaves the others as they were.
   *
   * @param weights in the order of the flat vector
   * @param seed of the run
   * @return length d
   */
  public static float[] parameters(ImmutableList<Weight> weights, Seed seed) {
    float[] parameters =
        new float[weights.stream().mapToInt(Weight::size).reduce(0, Math::addExact)];
    int from = 0;
    for (Weight weight : weights) {
      SplittableRandom random = seed.derive("weight " + weight.name()).random();
      weight.initializer().fill(random, parameters, from, from + weight.size());
      from += weight.size();
    }
    return parameters;
  }
}
