package dev.garrison.runner.optimizers;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * Signum: signSGD with momentum at the workers.
 *
 * <p>Worker: {@code v ← β·v + (1−β)·g}, v₀ = 0; it proposes v. Server: {@code x ← x·(1−η·λ) −
 * η·sign(a)}, with weight decay λ and sign(±0) = 0; with the rule {@code majority-vote} a is the
 * vote of the signs of v. No slots: the workers keep the momentum. A NaN goes into the parameters;
 * an infinite value counts by its sign. Cost: about four passes over d elements, since TensorFlow
 * has no fused operation for it.
 *
 * <p>Papers: Bernstein et al. 2018, signSGD: compressed optimisation for non-convex problems
 * (ICML); Bernstein et al. 2019, signSGD with Majority Vote (ICLR).
 *
 * @param momentum β
 * @param weightDecay λ
 */
@Plugin(
    name = "signum",
    summary = "Signum: steps along the sign of the aggregate, momentum at the workers",
    paper =
        "Bernstein et al. 2018, signSGD: compressed optimisation for non-convex problems (ICML)")
public record Signum(
    @Arg(
            name = "momentum",
            value = "0.9",
            min = 0,
            help = "share β of the old momentum, kept by the workers; below 1")
        float momentum,
    @Arg(name = "weight-decay", value = "0", min = 0, help = "weight decay λ") float weightDecay)
    implements SignUpdate {

  /** Refuses what the arguments' ranges cannot exclude. */
  public Signum {
    Checks.belowOne("momentum", momentum);
  }

  @Override
  public float workerMomentum() {
    return momentum;
  }
}
