package dev.garrison.runner.optimizers;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;

/**
 * signSGD: steps of equal length in every coordinate, along the sign of the aggregate.
 *
 * <p>{@code x ← x·(1−η·λ) − η·sign(a)}, with weight decay λ and sign(±0) = 0. No momentum. With the
 * rule {@code majority-vote}, a is already the vote of the workers' signs; with another rule, the
 * server takes the sign of its output. No slots. A NaN goes into the parameters; an infinite value
 * counts by its sign. Cost: about four passes over d elements, since TensorFlow has no fused
 * operation for it.
 *
 * <p>Paper: Bernstein et al. 2018, signSGD: compressed optimisation for non-convex problems (ICML).
 *
 * @param weightDecay λ
 */
@Plugin(
    name = "signsgd",
    summary = "signSGD: steps along the sign of the aggregate",
    paper =
        "Bernstein et al. 2018, signSGD: compressed optimisation for non-convex problems (ICML)")
public record Signsgd(
    @Arg(name = "weight-decay", value = "0", min = 0, help = "weight decay λ") float weightDecay)
    implements SignUpdate {}
