package dev.garrison.cluster.update;

import com.google.common.base.Preconditions;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Scales an update down to a maximum Euclidean norm.
 *
 * @param norm positive
 */
@Plugin(name = WorkerClip.NAME, summary = "bounds the update's norm")
public record WorkerClip(@Arg(name = "norm", help = "maximum norm") float norm)
    implements RowTransform {
  static final String NAME = "clip";

  /** Checks the range. */
  public WorkerClip {
    Preconditions.checkArgument(norm > 0, "norm: expected a positive number, got %s", norm);
  }

  @Override
  public Transform.State state() {
    return Transform.State.NONE;
  }

  @Override
  public Stage.Randomness randomness() {
    return Stage.Randomness.NONE;
  }

  @Override
  public void apply(float[] update, float[] memory, Supplier<RandomGenerator> random) {
    Vectors.scale(factor(RowNorms.of(update)), update, update, 0, update.length);
  }

  @Override
  public void apply(RowSpace space, Row[] updates, Row[] memories) {
    double[] squared = space.squaredNorms(updates);
    for (int k = 0; k < updates.length; k++) {
      // As on the heap, an infinite value spoils the whole update
      float factor = factor(Double.isFinite(squared[k]) ? Math.sqrt(squared[k]) : Double.NaN);
      if (factor != 1) {
        space.scale(factor, updates[k], updates[k]);
      }
    }
  }

  private float factor(double length) {
    return (float) Math.min(1, norm / length);
  }
}
