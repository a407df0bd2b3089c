package dev.garrison.experiments;

import dev.garrison.core.DataShape;
import java.util.Optional;
import java.util.function.Supplier;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * A model that brings its own losses and their gradient, and has no other {@link #objective}. For
 * other models, both are made from their {@link #outputs}. Immutable, any thread.
 */
public interface ModelWithGradient extends Model {
  /**
   * What an evaluation adds up over batches.
   *
   * @param loss sum of the losses of a batch's examples, a scalar
   * @param correct number of targets whose class was told right, a scalar; null for a regression
   */
  record Sums(Operand<TFloat32> loss, Operand<TInt32> correct) {}

  /**
   * What a worker computes.
   *
   * @param loss of a batch, a scalar
   * @param gradient of the loss by all parameters, shape [d]
   */
  record Slope(Operand<TFloat32> loss, Operand<TFloat32> gradient) {}

  /** Whether the model has {@link #outputs}: it may know its losses alone. */
  boolean hasOutputs();

  /** Whether a model knows only its losses, so that it cannot predict or be scored per example. */
  static boolean lacksOutputs(Model model) {
    return (model instanceof ModelWithGradient own && !own.hasOutputs())
        || (model instanceof ComputedInPython python && !python.hasOutputs());
  }

  /**
   * Adds an evaluation to a graph.
   *
   * @param pass supplies the weights and the running averages
   * @param data fits
   * @param inputs shape [batch, input dimensions…]
   * @param targets shape [batch · targets], class numbers or real values
   */
  Sums sums(Pass pass, DataShape data, Operand<TFloat32> inputs, Operand<TFloat32> targets);

  /**
   * Adds the {@link #sums} and any {@link #outputs} to a graph. Unless overridden, that takes two
   * passes.
   *
   * @param passes gives a new pass at each call
   */
  default JointEvaluation jointEvaluation(
      Supplier<Pass> passes, DataShape data, Operand<TFloat32> inputs, Operand<TFloat32> targets) {
    return new JointEvaluation(
        sums(passes.get(), data, inputs, targets),
        hasOutputs() ? Optional.of(outputs(passes.get(), data, inputs)) : Optional.empty());
  }

  /**
   * Adds a gradient to a graph.
   *
   * @param pass supplies the weights and a seed; gets what the running averages are averages of
   * @param data fits
   * @param inputs shape [batch, input dimensions…]
   * @param targets shape [batch · targets], class numbers or real values
   */
  Slope slope(Pass pass, DataShape data, Operand<TFloat32> inputs, Operand<TFloat32> targets);
}
