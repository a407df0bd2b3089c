package dev.garrison.aggregators.kernels;

import dev.garrison.core.ParameterRanges.Span;
import java.util.Arrays;
import java.util.List;

/**
 * Norm and signs of each weight of one finite row, after its matrices have lost their smallest
 * entries together. Of equal entries, the lower index stays.
 *
 * <p>The row is not modified, and no copy of it is needed. One thread at a time. Cost: one reading,
 * and those of {@link LargestValues}.
 */
public final class SparseLayers {
  /** Columns that stay in the first-level cache as floats and as doubles. */
  private static final int STRIP = 1024;

  private static final double[] ZEROS = new double[STRIP];

  private final float[] strip = new float[STRIP];
  private final double[] wide = new double[STRIP];
  private final double[] lanes = new double[Kernels.WIDE_LANES];
  private final int[] counts = new int[3];
  private int tiesLeft;

  /**
   * What is left of one weight.
   *
   * @param squared its squared norm, summed in double
   * @param positive number of entries above zero
   * @param signed number of entries that are not zero
   */
  public record Layer(double squared, int positive, int signed) {}

  /**
   * Returns one layer for each span.
   *
   * @param sparsity share of the matrix entries to drop, from 0 to 1
   * @param copy receives the sparse row; null if nobody needs it
   */
  public Layer[] measure(float[] row, List<Span> spans, double sparsity, float[] copy) {
    List<Span> matrices = spans.stream().filter(Span::matrix).toList();
    int entries = LargestValues.entries(matrices);
    LargestValues.Cut cut = LargestValues.cut(row, matrices, entries - (int) (sparsity * entries));
    tiesLeft = cut.ties();
    Layer[] layers = new Layer[spans.size()];
    for (int s = 0; s < layers.length; s++) {
      layers[s] = measure(row, spans.get(s), spans.get(s).matrix() ? cut.size() : 0, copy);
    }
    return layers;
  }

  private Layer measure(float[] row, Span span, int size, float[] copy) {
    Kernels kernels = Vectors.kernels();
    double squared = 0;
    int negative = 0;
    int signed = 0;
    for (int from = span.from(), length; from < span.to(); from += length) {
      length = Math.min(STRIP, span.to() - from);
      System.arraycopy(row, from, strip, 0, length);
      Arrays.fill(strip, length, STRIP, 0);
      kernels.tiles().keepAbove(strip, size, counts);
      if (size > 0 && counts[2] > 0) {
        restoreTies(row, from, length, size);
      }
      signed += counts[0];
      negative += counts[1];
      RowGram.widen(strip, 0, length, wide);
      squared += kernels.squaredDistance(wide, ZEROS, RowGram.padded(length), lanes);
      if (copy != null) {
        System.arraycopy(strip, 0, copy, from, length);
      }
    }
    return new Layer(squared, signed - negative, signed);
  }

  private void restoreTies(float[] row, int from, int length, int size) {
    for (int k = 0; k < length && tiesLeft > 0; k++) {
      if (LargestValues.size(row[from + k]) == size) {
        tiesLeft--;
        strip[k] = row[from + k];
        counts[0]++;
        counts[1] += strip[k] < 0 ? 1 : 0;
      }
    }
  }
}
