package dev.garrison.experiments.models;

import dev.garrison.experiments.Initializer;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Pass;
import java.util.function.IntFunction;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * How the weights of dense layers and convolutions begin, and how strongly training draws them to
 * zero: with λ · ½ Σw² in the loss.
 *
 * @param kernels their first values
 * @param biases first values, by the inputs of one unit
 * @param decay λ of kernels, 0 or more
 * @param biasDecay λ of biases, 0 or more
 */
record WeightInit(Kernels kernels, IntFunction<Initializer> biases, float decay, float biasDecay) {
  /** How kernels begin. */
  @FunctionalInterface
  interface Kernels {
    /**
     * Of one kernel.
     *
     * @param fanIn inputs of one unit
     * @param fanOut units that one input feeds
     * @param rectified whether a rectifier follows
     */
    Initializer of(int fanIn, int fanOut, boolean rectified);
  }

  /** Kernels by He where a rectifier follows, else by Glorot; biases at zero. */
  static final WeightInit ZERO_BIAS =
      zeroBias((fanIn, fanOut, rectified) ->
          rectified ? Initializers.heNormal(fanIn) : Initializers.glorotUniform(fanIn, fanOut));

  /** PyTorch's default for both kinds of layers: kernels and biases uniform on ±1/√fanIn. */
  static final WeightInit FAN_IN_UNIFORM =
      new WeightInit(
          (fanIn, fanOut, rectified) -> Initializers.fanInUniform(fanIn),
          Initializers::fanInUniform,
          0,
          0);

  /** Kernels by Glorot, biases at zero. */
  static final WeightInit GLOROT =
      zeroBias((fanIn, fanOut, rectified) -> Initializers.glorotUniform(fanIn, fanOut));

  /** Kernels normal with variance 2 / fanOut, biases at zero. */
  static final WeightInit FAN_OUT_NORMAL =
      zeroBias((fanIn, fanOut, rectified) -> Initializers.heNormal(fanOut));

  /** Kernels normal with variance 2.6 / fanIn before what is beyond two deviations is redrawn. */
  static final WeightInit VARIANCE_SCALED =
      zeroBias((fanIn, fanOut, rectified) -> Initializers.truncatedNormal(Math.sqrt(2.6 / fanIn)));

  /** Kernels normal with deviation 0.01, biases at zero. */
  static final WeightInit SMALL_NORMAL =
      zeroBias((fanIn, fanOut, rectified) -> Initializers.normal(0.01));

  private static WeightInit zeroBias(Kernels kernels) {
    return new WeightInit(kernels, fanIn -> Initializers.zeros(), 0, 0);
  }

  /** Kernels normal with this deviation, redrawn beyond two of it; biases at zero. */
  static WeightInit normal(double deviation) {
    return zeroBias((fanIn, fanOut, rectified) -> Initializers.truncatedNormal(deviation));
  }

  /** The same but for the kernels' first values. */
  WeightInit withKernelsOf(WeightInit other) {
    return new WeightInit(other.kernels, biases, decay, biasDecay);
  }

  /** The same with biases that begin at a value. */
  WeightInit biasedBy(float value) {
    return new WeightInit(kernels, fanIn -> Initializers.constant(value), decay, biasDecay);
  }

  /** The same with another decay of kernels. */
  WeightInit decayedBy(double kernelDecay) {
    return new WeightInit(kernels, biases, (float) kernelDecay, biasDecay);
  }

  /** The same with biases that decay like kernels. */
  WeightInit withDecayOfBiases() {
    return new WeightInit(kernels, biases, decay, decay);
  }

  /** First values of a kernel; see {@link Kernels#of}. */
  Initializer kernel(int fanIn, int fanOut, boolean rectified) {
    return kernels.of(fanIn, fanOut, rectified);
  }

  /**
   * First values of a bias.
   *
   * @param fanIn inputs of one unit
   */
  Initializer bias(int fanIn) {
    return biases.apply(fanIn);
  }

  /** Takes the next weight, a kernel. */
  Operand<TFloat32> kernel(Pass pass) {
    return drawnToZero(pass, decay);
  }

  /** Takes the next weight, a bias. */
  Operand<TFloat32> bias(Pass pass) {
    return drawnToZero(pass, biasDecay);
  }

  private static Operand<TFloat32> drawnToZero(Pass pass, float strength) {
    Operand<TFloat32> weight = pass.weight();
    if (strength > 0 && pass.isTraining()) {
      Ops tf = pass.tf();
      pass.penalty(tf.math.mul(tf.constant(strength), tf.nn.l2Loss(weight)));
    }
    return weight;
  }
}
