package dev.garrison.experiments;

import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** A model's sums together with its outputs, so that one pass can compute both. */
public final class JointEvaluation {
  final ModelWithGradient.Sums sums;
  final Optional<Operand<TFloat32>> outputs;

  /** The outputs are empty unless the model {@linkplain ModelWithGradient#hasOutputs has them}. */
  public JointEvaluation(ModelWithGradient.Sums sums, Optional<Operand<TFloat32>> outputs) {
    this.sums = sums;
    this.outputs = outputs;
  }
}
