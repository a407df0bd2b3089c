package dev.garrison.benchmarks;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import jdk.incubator.vector.FloatVector;
import jdk.incubator.vector.VectorSpecies;

/** How fast this machine subtracts, squares and adds floats that are in registers already. */
final class ArithmeticPeak {
  private static final VectorSpecies<Float> FLOATS = FloatVector.SPECIES_PREFERRED;
  private static final int LENGTH = 4096;
  private static final int SUMS = 6;
  private static final int REPEATS = 100;

  private ArithmeticPeak() {}

  /** Terms (x − y)² per millisecond, with all threads, at best. */
  static double termsPerMillisecond() {
    int blocks = 32 * Runtime.getRuntime().availableProcessors();
    float[][] values = Rows.random(blocks, LENGTH);
    float[][] sums = new float[blocks][LENGTH];
    double best =
        RuleTimer.times(() ->
            ColumnBlocks.forEach(
                blocks,
                1,
                (from, to, block) -> {
                  for (int k = 0; k < REPEATS; k++) {
                    terms(values[block], sums[block]);
                  }
                }))[0];
    return (double) blocks * REPEATS * SUMS * LENGTH / best;
  }

  private static void terms(float[] values, float[] out) {
    FloatVector zero = FloatVector.zero(FLOATS);
    FloatVector s0 = zero;
    FloatVector y0 = FloatVector.fromArray(FLOATS, values, 0);
    FloatVector s1 = zero;
    FloatVector y1 = FloatVector.fromArray(FLOATS, values, 1);
    FloatVector s2 = zero;
    FloatVector y2 = FloatVector.fromArray(FLOATS, values, 2);
    FloatVector s3 = zero;
    FloatVector y3 = FloatVector.fromArray(FLOATS, values, 3);
    FloatVector s4 = zero;
    FloatVector y4 = FloatVector.fromArray(FLOATS, values, 4);
    FloatVector s5 = zero;
    FloatVector y5 = FloatVector.fromArray(FLOATS, values, 5);
    for (int k = 0; k < LENGTH; k += FLOATS.length()) {
      FloatVector x = FloatVector.fromArray(FLOATS, values, k);
      FloatVector off0 = x.sub(y0);
      s0 = off0.mul(off0).add(s0);
      FloatVector off1 = x.sub(y1);
      s1 = off1.mul(off1).add(s1);
      FloatVector off2 = x.sub(y2);
      s2 = off2.mul(off2).add(s2);
      FloatVector off3 = x.sub(y3);
      s3 = off3.mul(off3).add(s3);
      FloatVector off4 = x.sub(y4);
      s4 = off4.mul(off4).add(s4);
      FloatVector off5 = x.sub(y5);
      s5 = off5.mul(off5).add(s5);
    }
    zero.add(s0).add(s1).add(s2).add(s3).add(s4).add(s5).intoArray(out, 0);
  }
}
