package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Initializer;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.math.Mean;
import org.tensorflow.types.TFloat32;

/**
 * A transformer over a text that tells the next character at every position. Each layer adds to the
 * positions' vectors what attention finds at earlier positions, then what two dense layers with a
 * ReLU make of each; both read normalized vectors. Weights start uniform on ±1/√fanIn. Immutable,
 * any thread.
 */
@Plugin(
    name = "char-transformer",
    summary = "A small transformer that predicts the next character",
    paper = "Vaswani et al. 2017, Attention Is All You Need, NeurIPS")
public final class CharTransformer implements Model {
  private static final int WIDER = 4;
  private static final float EPSILON = 1e-5f;

  /** Added where a position must not look: the exponential of it is 0. */
  private static final float HIDDEN = -1e9f;

  private final int layers;
  private final int width;
  private final int heads;

  /**
   * @param layers number of layers
   * @param width of a position's vector, a multiple of {@code heads}
   * @param heads of attention in each layer
   */
  public CharTransformer(
      @Arg(name = "layers", value = "2", min = 1, help = "number of layers") int layers,
      @Arg(name = "width", value = "64", min = 1, help = "width of a position's vector") int width,
      @Arg(name = "heads", value = "4", min = 1, help = "heads of attention; they divide width")
          int heads) {
    if (width % heads != 0) {
      throw new IllegalArgumentException(
          "heads: expected a divisor of width %d, got %d".formatted(width, heads));
    }
    this.layers = layers;
    this.width = width;
    this.heads = heads;
  }

  @Override
  public boolean fits(DataShape data) {
    return Sequences.areIn(data);
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    ImmutableList.Builder<Weight> all = ImmutableList.builder();
    Initializer uniform = Initializers.fanInUniform(width);
    all.add(new Weight("embedding", ImmutableList.of(data.classes(), width), uniform));
    all.add(new Weight("positions", ImmutableList.of(data.targets(), width), uniform));
    for (int i = 1; i <= layers; i++) {
      String layer = "layer" + i;
      norm(all, layer + "/norm1");
      dense(all, layer + "/attention", width, 3 * width);
      dense(all, layer + "/heads", width, width);
      norm(all, layer + "/norm2");
      dense(all, layer + "/dense1", width, WIDER * width);
      dense(all, layer + "/dense2", WIDER * width, width);
    }
    norm(all, "norm");
    dense(all, "out", width, data.classes());
    return all.build();
  }

  private void norm(ImmutableList.Builder<Weight> all, String name) {
    all.add(new Weight(name + "/scale", ImmutableList.of(width), Initializers.ones()));
    all.add(new Weight(name + "/bias", ImmutableList.of(width), Initializers.zeros()));
  }

  private static void dense(ImmutableList.Builder<Weight> all, String name, int from, int to) {
    Initializer uniform = Initializers.fanInUniform(from);
    all.add(new Weight(name + "/kernel", ImmutableList.of(from, to), uniform));
    all.add(new Weight(name + "/bias", ImmutableList.of(to), Initializers.zeros()));
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    int length = data.targets();
    Operand<TFloat32> values =
        tf.math.add(Sequences.embed(pass, data, inputs, pass.weight()), pass.weight());
    for (int i = 0; i < layers; i++) {
      values = tf.math.add(values, attention(pass, normalized(pass, values), length));
      Operand<TFloat32> wide =
          tf.nn.relu(dense(pass, normalized(pass, values), length, width, WIDER * width));
      values = tf.math.add(values, dense(pass, wide, length, WIDER * width, width));
    }
    return dense(pass, normalized(pass, values), length, width, data.classes());
  }

  /** Each position's vector with mean 0 and variance 1, scaled and shifted. */
  private static Operand<TFloat32> normalized(Pass pass, Operand<TFloat32> values) {
    Ops tf = pass.tf();
    Mean.Options keep = Mean.keepDims(true);
    Operand<TFloat32> centred = tf.math.sub(values, tf.math.mean(values, tf.constant(2), keep));
    Operand<TFloat32> variance = tf.math.mean(tf.math.square(centred), tf.constant(2), keep);
    Operand<TFloat32> factor = tf.math.rsqrt(tf.math.add(variance, tf.constant(EPSILON)));
    return tf.math.add(tf.math.mul(tf.math.mul(centred, factor), pass.weight()), pass.weight());
  }

  private static Operand<TFloat32> dense(
      Pass pass, Operand<TFloat32> values, int length, int from, int to) {
    return pass.tf()
        .math
        .add(Sequences.project(pass.tf(), values, pass.weight(), length, from, to), pass.weight());
  }

  private Operand<TFloat32> attention(Pass pass, Operand<TFloat32> values, int length) {
    Ops tf = pass.tf();
    int size = width / heads;
    // [3, batch, heads, length, size]
    Operand<TFloat32> split =
        tf.linalg.transpose(
            tf.reshape(
                dense(pass, values, length, width, 3 * width),
                tf.array(-1, length, 3, heads, size)),
            tf.array(2, 0, 3, 1, 4));
    Operand<TFloat32> query = third(tf, split, 0, length, size);
    Operand<TFloat32> key = third(tf, split, 1, length, size);
    Operand<TFloat32> value = third(tf, split, 2, length, size);
    Operand<TFloat32> scores =
        tf.math.mul(
            tf.train.batchMatMul(
                query, tf.linalg.transpose(key, tf.array(0, 1, 3, 2)), TFloat32.class),
            tf.constant((float) (1 / Math.sqrt(size))));
    Operand<TFloat32> shares = tf.nn.softmax(tf.math.add(scores, tf.constant(hidden(length))));
    Operand<TFloat32> found = tf.train.batchMatMul(shares, value, TFloat32.class);
    Operand<TFloat32> joined =
        tf.reshape(tf.linalg.transpose(found, tf.array(0, 2, 1, 3)), tf.array(-1, length, width));
    return dense(pass, joined, length, width, width);
  }

  private Operand<TFloat32> third(
      Ops tf, Operand<TFloat32> split, int number, int length, int size) {
    Operand<TFloat32> part =
        tf.slice(split, tf.array(number, 0, 0, 0, 0), tf.array(1, -1, -1, -1, -1));
    return tf.reshape(part, tf.array(-1, heads, length, size));
  }

  /** Row i hides the positions after i. */
  private static float[][] hidden(int length) {
    float[][] mask = new float[length][length];
    for (int i = 0; i < length; i++) {
      for (int j = i + 1; j < length; j++) {
        mask[i][j] = HIDDEN;
      }
    }
    return mask;
  }
}
