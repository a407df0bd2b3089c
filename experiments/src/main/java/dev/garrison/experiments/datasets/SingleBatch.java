package dev.garrison.experiments.datasets;

import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchPlan;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * A plan of one batch without random draws.
 *
 * @param indexOfSlot is asked again each time that the batch is read
 */
record SingleBatch(IntUnaryOperator indexOfSlot) implements BatchPlan {
  @Override
  public long count() {
    return 1;
  }

  @Override
  public void examples(long number, int[] indices) {
    Arrays.setAll(indices, indexOfSlot);
  }

  @Override
  public Seed seed(long number) {
    return new Seed(0);
  }
}
