package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.PluginKind;
import java.util.Optional;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;

/**
 * Updates the parameters with the aggregated gradient. An optimizer adds TensorFlow operations on
 * the flat parameter variable and on its slots, which are flat variables of the same length.
 * Immutable, any thread.
 *
 * <p>The slots hold all state of the server's update, so that parameters, slots and the step
 * suffice to resume a run bit for bit.
 */
public interface Optimizer {
  /** Optimizers as plugins. */
  PluginKind<Optimizer> KIND = PluginKind.of("optimizer", Optimizer.class);

  /** The slots by name, with the start value of their elements. By default, there are none. */
  default ImmutableMap<String, Float> slots() {
    return ImmutableMap.of();
  }

  /**
   * Further numbers that the update needs and that change from step to step, like the learning
   * rate. The names are the same at every step.
   *
   * @param step number of the step, counted from 1
   */
  default ImmutableMap<String, Float> scalars(long step) {
    return ImmutableMap.of();
  }

  /**
   * The momentum β that every worker applies: {@code v ← β·v + (1−β)·g}, v₀ = 0; the worker
   * proposes v. The workers' momenta are not in slots, but checkpoints include them.
   *
   * @return in [0, 1); 0 for none
   */
  default float workerMomentum() {
    return 0;
  }

  /**
   * A factor for the learning rate of a step, applied before the update.
   *
   * @param proposals number of proposals received at this step, forged ones included, at least 1
   */
  default float rateFactor(int proposals) {
    return 1;
  }

  /**
   * The update in a form that needs no graph, for an aggregate that contains only −1, +0 and 1.
   * Both forms give the same bits, see {@link SignStep}.
   *
   * @param rate the learning rate, including {@link #rateFactor}
   * @return empty if the update has no such form
   */
  default Optional<SignStep> signStep(float rate) {
    return Optional.empty();
  }

  /**
   * Adds the update to a graph. The gradient is only read: neither the variable nor a slot may end
   * up sharing its memory.
   *
   * @param tf adds the operations to the graph
   * @param update the operands
   * @return an operation that completes after the parameters and every slot have changed
   */
  Op apply(Ops tf, Update update);
}
