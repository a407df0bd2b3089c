package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;

/**
 * Adagrad: each coordinate's step shrinks with the squares it has seen.
 *
 * <p>{@code s ← s + a²; x ← x − η·a/√s}; slot {@code accumulator} (s) starts at {@code
 * initial-accumulator-value}. Values that are not finite go into the parameters and stay in s.
 * Cost: one pass over 2d elements.
 *
 * <p>Paper: Duchi, Hazan, Singer 2011, Adaptive subgradient methods for online learning and
 * stochastic optimization (JMLR 12).
 *
 * @param initial start value of s
 */
@Plugin(
    name = "adagrad",
    summary = "Adagrad: steps scaled by the sum of squared gradients",
    paper = "Duchi, Hazan, Singer 2011, Adaptive subgradient methods (JMLR 12)")
public record Adagrad(
    @Arg(
            name = "initial-accumulator-value",
            value = "0.1",
            help = "what the sum of squares starts from; above 0")
        float initial)
    implements Optimizer {
  private static final String ACCUMULATOR = "accumulator";

  /** Refuses what the arguments' ranges cannot exclude. */
  public Adagrad {
    Checks.aboveZero("initial-accumulator-value", initial);
  }

  @Override
  public ImmutableMap<String, Float> slots() {
    return ImmutableMap.of(ACCUMULATOR, initial);
  }

  @Override
  public Op apply(Ops tf, Update update) {
    return tf.train.resourceApplyAdagrad(
        update.parameters(),
        update.slot(ACCUMULATOR),
        update.learningRate(),
        tf.constant(0f),
        update.gradient());
  }
}
