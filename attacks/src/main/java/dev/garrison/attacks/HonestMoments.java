package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.function.Consumer;

/**
 * Rows made from the coordinate-wise mean μ and standard deviation σ of the honest rows: the form
 * {@code a·μ + c·σ} that most forged gradients of the literature have.
 *
 * <p>Shapes: h honest rows and b forged rows of length d; all forged rows are the same.
 *
 * <p>Formula, per coordinate: {@code μ = (1/h) Σ x_i}, {@code σ = sqrt((1/h) Σ (x_i − μ)²)}, the
 * population's standard deviation (divided by h, not by h − 1; 0 for one honest row).
 *
 * <p>Sums are in double, row by row in worker order and in two passes, so honest values up to the
 * largest float overflow neither μ nor σ; only the forged value itself may, to an infinity. A
 * non-finite honest value, as a diverging model gives, propagates: NaN gives NaN, an infinity gives
 * an infinite μ and a NaN σ.
 *
 * <p>Reads the honest rows only. Runs in the caller's fork-join pool, or in the common one, with
 * the same bits for every number of threads; one call at a time. Scratch is kept and its size does
 * not depend on d. Cost: O(hd), one read of the honest rows from memory.
 */
final class HonestMoments {
  /** Columns at a time: three doubles each stay in the first-level cache. */
  private static final int BLOCK = 1024;

  private static final ThreadLocal<Strip> STRIP = ThreadLocal.withInitial(Strip::new);

  private HonestMoments() {}

  /**
   * Fills every forged row with {@code ofMean·μ + ofDeviation·σ}, rounded to float once.
   *
   * @param ofDeviation 0 for rows without σ, which is then not computed
   */
  static void combine(Proposals honest, double ofMean, double ofDeviation, float[][] forged) {
    float[][] rows = honest.rows();
    forEach(
        honest.dimension(),
        strip -> {
          strip.mean(rows);
          if (ofDeviation != 0) {
            strip.deviation(rows);
          }
          strip.combine(ofMean, ofDeviation, forged[0]);
          strip.copyFirst(forged);
        });
  }

  /** The same from moments that were rounded before. */
  static void combine(
      double ofMean, float[] mean, double ofDeviation, float[] deviation, float[]... forged) {
    forEach(
        mean.length,
        strip -> {
          Vectors.widen(mean, strip.from, strip.mean, strip.columns);
          if (ofDeviation != 0) {
            Vectors.widen(deviation, strip.from, strip.deviation, strip.columns);
          }
          strip.combine(ofMean, ofDeviation, forged[0]);
          strip.copyFirst(forged);
        });
  }

  /** The work that writes μ and σ of a block of columns. */
  static ColumnBlocks.Body writing(Proposals honest, float[] mean, float[] deviation) {
    float[][] rows = honest.rows();
    return inStrips(strip -> {
      strip.mean(rows);
      strip.deviation(rows);
      Vectors.narrow(strip.mean, mean, strip.from, strip.columns);
      strip.combine(0, 1, deviation);
    });
  }

  private static void forEach(int d, Consumer<Strip> work) {
    ColumnBlocks.forEach(d, inStrips(work));
  }

  private static ColumnBlocks.Body inStrips(Consumer<Strip> work) {
    return (from, to, block) -> {
      Strip strip = STRIP.get();
      for (int start = from; start < to; start += BLOCK) {
        strip.from = start;
        strip.columns = Math.min(BLOCK, to - start);
        work.accept(strip);
      }
    };
  }

  /** A few columns in double. The JIT makes vectors of loops that mix no floats in. */
  private static final class Strip {
    final double[] mean = new double[BLOCK];
    final double[] deviation = new double[BLOCK];
    final double[] row = new double[BLOCK];
    int from;
    int columns;

    void mean(float[][] honest) {
      int h = honest.length;
      Vectors.sumWide(honest, from, columns, mean);
      for (int j = 0; j < columns; j++) {
        mean[j] /= h;
      }
    }

    void copyFirst(float[][] forged) {
      for (int i = 1; i < forged.length; i++) {
        System.arraycopy(forged[0], from, forged[i], from, columns);
      }
    }

    void deviation(float[][] honest) {
      int h = honest.length;
      Vectors.sumSquaresWide(honest, from, columns, mean, deviation);
      for (int j = 0; j < columns; j++) {
        deviation[j] = Math.sqrt(deviation[j] / h);
      }
    }

    void combine(double ofMean, double ofDeviation, float[] out) {
      if (ofDeviation == 0) {
        for (int j = 0; j < columns; j++) {
          row[j] = ofMean * mean[j];
        }
      } else {
        for (int j = 0; j < columns; j++) {
          row[j] = ofMean * mean[j] + ofDeviation * deviation[j];
        }
      }
      Vectors.narrow(row, out, from, columns);
    }
  }
}
