package dev.garrison.experiments;

import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;

/**
 * What computes for {@link GradientComputer#addClipped}, which has checked the arguments. One
 * thread at a time.
 */
interface ClippedSum extends AutoCloseable {
  /**
   * The arguments of one sum.
   *
   * @param classWeights multiply each class's gradients after clipping; empty for none
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Request(
      Parameters parameters,
      Batch batch,
      Seed seed,
      double clip,
      ImmutableDoubleArray classWeights,
      double[] sum) {
    double weight(int example) {
      return classWeights.isEmpty() ? 1 : classWeights.get((int) batch.targets()[example]);
    }
  }

  /** Adds the examples in [from, to), and returns the sum of their finite losses. */
  double add(Request request, int from, int to);

  @Override
  void close();
}
