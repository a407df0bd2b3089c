package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.TrialDistances;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;

/** Clips the rows of {@link ProjectedTrials} as {@link Clipping} would. Not thread-safe. */
final class ClippedTrials {
  private final double threshold;
  private final ClippedRows fixedRows = new ClippedRows();
  private float[] forged = {};

  ClippedTrials(double threshold) {
    this.threshold = threshold;
  }

  /** Returns a step's rows, of which all but the array that trials overwrite are clipped. */
  @SuppressWarnings("ReferenceEquality") // The forged row is known by its array
  float[][] prepare(float[][] rows, float[] changing) {
    forged = changing;
    fixedRows.measure(Proposals.of(rows));
    float[][] clipped = fixedRows.clip(threshold).rows();
    Arrays.setAll(clipped, i -> rows[i] == changing ? changing : clipped[i]);
    return clipped;
  }

  /** Measures each trial's row, and returns a writer of the clipped rows. */
  TrialDistances.Writer clip(int trials, TrialDistances.Writer writer) {
    float[] factors = new float[trials];
    for (int k = 0; k < trials; k++) {
      int trial = k;
      ColumnBlocks.forEach(forged.length, (from, to, block) -> writer.write(trial, from, to));
      double factor = Math.min(1, threshold / RowNorms.of(forged));
      // NaN hands a row that needs double precision over to a run of the whole defence
      factors[k] = factor >= Float.MIN_NORMAL ? (float) factor : Float.NaN;
    }
    return (trial, from, to) -> {
      writer.write(trial, from, to);
      Vectors.scale(factors[trial], forged, forged, from, to);
    };
  }
}
