package dev.garrison.cluster.update;

import com.google.common.base.Preconditions;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;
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
    implements Transform {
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
    float factor = (float) Math.min(1, norm / RowNorms.of(update));
    Vectors.scale(factor, update, update, 0, update.length);
  }
}
