package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;

/**
 * Adadelta: steps in the units of the parameters.
 *
 * <p>{@code s ← ρ·s + (1−ρ)·a²; u = √(w+ε)/√(s+ε)·a; w ← ρ·w + (1−ρ)·u²; x ← x − η·u}; slots {@code
 * accumulator} (s) and {@code update-accumulator} (w) start at 0. Values that are not finite go
 * into the parameters and stay in the slots. Cost: one pass over 3d elements.
 *
 * <p>Paper: Zeiler 2012, ADADELTA: an adaptive learning rate method (arXiv:1212.5701).
 *
 * @param rho ρ
 * @param epsilon ε
 */
@Plugin(
    name = "adadelta",
    summary = "Adadelta: steps scaled by running squares of gradients and updates",
    paper = "Zeiler 2012, ADADELTA: an adaptive learning rate method (arXiv:1212.5701)")
public record Adadelta(
    @Arg(name = "adadelta-rho", value = "0.95", min = 0, max = 1, help = "decay ρ of the squares")
        float rho,
    @Arg(name = "opt-epsilon", value = "1", help = "ε under both square roots; above 0")
        float epsilon)
    implements Optimizer {
  private static final String SQUARES = "accumulator";
  private static final String UPDATES = "update-accumulator";

  /** Refuses what the arguments' ranges cannot exclude. */
  public Adadelta {
    Checks.aboveZero("opt-epsilon", epsilon);
  }

  @Override
  public ImmutableMap<String, Float> slots() {
    return ImmutableMap.of(SQUARES, 0f, UPDATES, 0f);
  }

  @Override
  public Op apply(Ops tf, Update update) {
    return tf.train.resourceApplyAdadelta(
        update.parameters(),
        update.slot(SQUARES),
        update.slot(UPDATES),
        update.learningRate(),
        tf.constant(rho),
        tf.constant(epsilon),
        update.gradient());
  }
}
