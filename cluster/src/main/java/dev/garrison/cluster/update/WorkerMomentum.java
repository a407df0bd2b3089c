package dev.garrison.cluster.update;

import com.google.common.base.Preconditions;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Replaces an update g with the momentum v ← βv + (1 − β)g, where v₀ = 0. An update that is not
 * finite would spoil all later steps, so it passes as it is, and the momentum stays.
 *
 * <p>Source: Karimireddy et al. 2021, Learning from History for Byzantine Robust Optimization.
 *
 * @param beta in [0, 1)
 * @param flush whether negligible values become 0. The momentum of an unused weight otherwise
 *     decays to a subnormal number and stays there, and Intel's processors multiply those very
 *     slowly.
 * @param looksAhead whether the result is the momentum's {@link LookAhead}
 */
@Plugin(name = WorkerMomentum.NAME, summary = "a running average of the updates")
public record WorkerMomentum(
    @Arg(name = "beta", help = "share of the old momentum") float beta,
    @Arg(name = "flush", value = "false", help = "whether negligible values become 0")
        boolean flush,
    @Arg(
            name = WorkerMomentum.LOOK_AHEAD,
            value = "false",
            help = "whether to send Nesterov's look-ahead")
        boolean looksAhead)
    implements RowTransform {
  static final String NAME = "momentum";
  static final String LOOK_AHEAD = "look-ahead";

  /**
   * The least magnitude that survives a flush. Rules square it, which must give a normal float too.
   */
  static final float MIN_MAGNITUDE = 1e-15f;

  /** Checks the range. */
  public WorkerMomentum {
    Preconditions.checkArgument(beta >= 0 && beta < 1, "beta: expected in [0, 1), got %s", beta);
  }

  /** Returns the look-ahead; empty if the result is the momentum itself. */
  Optional<LookAhead> lookAhead() {
    return looksAhead ? Optional.of(newLookAhead()) : Optional.empty();
  }

  private LookAhead newLookAhead() {
    return new LookAhead(beta, floor());
  }

  private float floor() {
    return flush ? MIN_MAGNITUDE : 0;
  }

  @Override
  public Transform.State state() {
    return Transform.State.CHECKPOINT;
  }

  @Override
  public Stage.Randomness randomness() {
    return Stage.Randomness.NONE;
  }

  @Override
  public void apply(float[] update, float[] velocity, Supplier<RandomGenerator> random) {
    if (!Vectors.allFinite(update)) {
      return;
    }
    if (looksAhead) {
      newLookAhead().apply(update, velocity);
      return;
    }
    if (flush) {
      Vectors.addToMomentum(beta, MIN_MAGNITUDE, update, velocity);
      return;
    }
    float add = 1 - beta;
    for (int i = 0; i < velocity.length; i++) {
      float value = beta * velocity[i] + add * update[i];
      velocity[i] = value;
      update[i] = value;
    }
  }

  @Override
  public void apply(RowSpace space, Row[] updates, Row[] velocities) {
    boolean[] finite = space.finite(updates);
    for (int k = 0; k < updates.length; k++) {
      if (finite[k] && looksAhead) {
        newLookAhead().apply(updates[k], velocities[k]);
      } else if (finite[k]) {
        Mixtures.once(beta, floor(), velocities[k], updates[k]);
      }
    }
  }
}
