package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;

/**
 * RMSProp: each coordinate's step is scaled by the root of a running mean of squares.
 *
 * <p>{@code s ← ρ·s + (1−ρ)·a²; v ← μ·v + η·a/√(s+ε); x ← x − v}; slot {@code rms} (s) starts at 1,
 * slot {@code momentum} (v) at 0, as in TensorFlow 1. Values that are not finite go into the
 * parameters and stay in the slots. Cost: one pass over 3d elements.
 *
 * <p>Paper: Tieleman, Hinton 2012, Lecture 6.5, RMSProp (Coursera: Neural networks for machine
 * learning).
 *
 * @param decay ρ
 * @param momentum μ
 * @param epsilon ε
 */
@Plugin(
    name = "rmsprop",
    summary = "RMSProp: steps scaled by a running root mean square of gradients",
    paper = "Tieleman, Hinton 2012, Lecture 6.5, RMSProp (Neural networks for machine learning)")
public record Rmsprop(
    @Arg(name = "rmsprop-decay", value = "0.9", min = 0, max = 1, help = "decay ρ of squares")
        float decay,
    @Arg(name = "momentum", value = "0.0", min = 0, max = 1, help = "share μ of the old velocity")
        float momentum,
    @Arg(name = "opt-epsilon", value = "1", help = "ε under the square root; above 0")
        float epsilon)
    implements Optimizer {
  private static final String SQUARES = "rms";
  private static final String VELOCITY = "momentum";

  /** Refuses what the arguments' ranges cannot exclude. */
  public Rmsprop {
    Checks.aboveZero("opt-epsilon", epsilon);
  }

  @Override
  public ImmutableMap<String, Float> slots() {
    return ImmutableMap.of(SQUARES, 1f, VELOCITY, 0f);
  }

  @Override
  public Op apply(Ops tf, Update update) {
    return tf.train.resourceApplyRmsProp(
        update.parameters(),
        update.slot(SQUARES),
        update.slot(VELOCITY),
        update.learningRate(),
        tf.constant(decay),
        tf.constant(momentum),
        tf.constant(epsilon),
        update.gradient());
  }
}
