package dev.garrison.runner.optimizers;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Optional;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;

/**
 * Distributed gradient descent with momentum at the workers.
 *
 * <p>Worker: {@code v ← β·v + (1−β)·g}, v₀ = 0; it proposes v. Server: {@code x ← x − η·V}, with V
 * the aggregate a for {@code reduce:mean}, and n·a for {@code reduce:sum}. Here n is the number of
 * proposals received at this step, including forged ones and those that the rule ignored. With the
 * rule {@code average}, n·a is the sum of the proposals; with another rule, its output replaces
 * their mean. The server computes the sum by scaling the rate, {@code x ← x − (η·n)·a}.
 *
 * <p>No slots: the workers keep the momentum. Values that are not finite go into the parameters.
 * Cost: one pass over d elements.
 *
 * <p>Paper: the baseline of Bernstein et al. 2018, signSGD: compressed optimisation for non-convex
 * problems (ICML).
 *
 * @param momentum β
 * @param reduce mean or sum
 */
@Plugin(
    name = "distsgd",
    summary = "Gradient descent with momentum at the workers; mean or sum of what they send",
    paper =
        "the baseline of Bernstein et al. 2018, signSGD: compressed optimisation for non-convex"
            + " problems (ICML)")
public record Distsgd(
    @Arg(
            name = "momentum",
            value = "0",
            min = 0,
            help = "share β of the old momentum, kept by the workers; below 1")
        float momentum,
    @Arg(
            name = "reduce",
            value = "mean",
            help = "mean: x moves by the rate times the aggregate; sum: times the proposals too")
        Distsgd.Reduce reduce)
    implements Optimizer {
  /** How the update scales the aggregate. */
  public enum Reduce {
    /** The aggregate as it is. */
    MEAN,
    /** The aggregate times the number of proposals. */
    SUM
  }

  /** Refuses what the arguments' ranges cannot exclude. */
  public Distsgd {
    Checks.belowOne("momentum", momentum);
  }

  @Override
  public float workerMomentum() {
    return momentum;
  }

  @Override
  public float rateFactor(int proposals) {
    return reduce == Reduce.SUM ? proposals : 1;
  }

  @Override
  public Optional<SignStep> signStep(float rate) {
    return Optional.of(new SignStep(1, rate));
  }

  @Override
  public Op apply(Ops tf, Update update) {
    return tf.train.resourceApplyGradientDescent(
        update.parameters(), update.learningRate(), update.gradient());
  }
}
