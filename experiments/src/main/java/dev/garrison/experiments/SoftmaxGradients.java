package dev.garrison.experiments;

import dev.garrison.aggregators.kernels.Matrices;
import dev.garrison.aggregators.kernels.SparseMatrix;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.ArrayLength;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import java.util.Arrays;

/** Gradients of a {@link JvmModel}. They have the same bits on every machine. */
final class SoftmaxGradients implements OffsetGradients {
  /** A logit this far below the largest has probability 0; subnormal numbers would be slow. */
  private static final double NEGLIGIBLE = -60;

  private final DataShape data;
  private final int examples;
  private final int classes;
  private final ReplicaOptions options;

  /** The parameters. */
  private final float[] values;

  /** Examples × classes. */
  private final float[] logits;

  /** Of the mean loss by the logits. */
  private final float[] slopes;

  private final SparseMatrix sparseInputs;
  private float[] offsets = {};

  SoftmaxGradients(DataShape data, int examples, ReplicaOptions options) {
    this.data = data;
    this.examples = examples;
    this.classes = data.classes();
    this.options = options;
    values = matrix(data.features() + 1L);
    logits = matrix(examples);
    slopes = matrix(examples);
    sparseInputs = new SparseMatrix(examples, data.features());
  }

  private float[] matrix(long rows) {
    return new float
        [ArrayLength.of(
            () -> "the model or its batch is too large; take a smaller one", rows * classes)];
  }

  @Override
  public void setOffsets(float[] offsets) {
    this.offsets = offsets;
  }

  @Override
  public float gradient(
      Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics) {
    BatchTensors.check(batch, data, examples);
    int bias = data.features() * classes;
    parameters.read(0, values, parameters.dimension());
    boolean sparse = sparseInputs.load(batch.inputs()) && Vectors.allFinite(values);
    if (sparse) {
      sparseInputs.timesTransposed(values, logits, classes);
    } else {
      Matrices.timesTransposed(batch.inputs(), values, logits, examples, data.features(), classes);
    }
    double loss = 0;
    for (int example = 0; example < examples; example++) {
      Vectors.add(values, bias, logits, example * classes, classes);
      for (int k = 0; k < offsets.length; k++) {
        logits[example * classes + k] += offsets[k];
      }
      loss += crossEntropy(example * classes, (int) batch.targets()[example]) / examples;
    }
    if (out.length > 0) {
      if (sparse && Vectors.allFinite(slopes)) {
        sparseInputs.leftTimesTransposed(slopes, out, classes);
      } else {
        Matrices.transposedTimes(slopes, batch.inputs(), out, classes, examples, data.features());
      }
      Arrays.fill(out, bias, bias + classes, 0);
      for (int example = 0; example < examples; example++) {
        Vectors.add(slopes, example * classes, out, bias, classes);
      }
    }
    return (float) (options.l1() == 0 && options.l2() == 0 ? loss : loss + regularize(out));
  }

  /** The loss of the example whose logits begin at {@code from}; writes its slopes. */
  private double crossEntropy(int from, int target) {
    float largest = Float.NEGATIVE_INFINITY;
    for (int k = from; k < from + classes; k++) {
      largest = logits[k] > largest ? logits[k] : largest;
    }
    double sum = 0;
    for (int k = from; k < from + classes; k++) {
      double below = (double) logits[k] - largest;
      slopes[k] = below < NEGLIGIBLE ? 0 : (float) StrictMath.exp(below);
      sum += slopes[k];
    }
    double share = 1 / (sum * examples);
    for (int k = from; k < from + classes; k++) {
      slopes[k] = (float) ((slopes[k] - (k == from + target ? sum : 0)) * share);
    }
    // As in TensorFlow, a target that is no class has no loss
    return target < 0 || target >= classes
        ? 0
        : StrictMath.log(sum) + largest - logits[from + target];
  }

  /** Adds the gradient of the penalties, and returns their sum. */
  private double regularize(float[] gradient) {
    double absolute = 0;
    double squares = 0;
    for (float value : values) {
      absolute += Math.abs(value);
      squares += (double) value * value;
    }
    double norm = Math.sqrt(squares);
    Vectors.axpy(
        norm == 0 ? 0 : (float) (options.l2() / norm), values, gradient, 0, gradient.length);
    float l1 = (float) options.l1();
    for (int k = 0; l1 != 0 && k < gradient.length; k++) {
      gradient[k] += l1 * Math.signum(values[k]);
    }
    return l1 * absolute + options.l2() * norm;
  }
}
