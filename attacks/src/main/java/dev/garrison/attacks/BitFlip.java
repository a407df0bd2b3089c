package dev.garrison.attacks;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.SplittableRandom;

/**
 * A broken machine: now and then one bit of the gradient is wrong, or of a weight that it is
 * computed with, and nobody notices there.
 *
 * <p>Shapes: a proposal of length d. At each step, with probability p, one bit of one coordinate is
 * flipped; coordinate and bit are drawn from a seed derived from ("bit-flip", step). Most such
 * errors are tiny, some are enormous: the highest bit of the exponent turns 0.01 into 3.4·10³⁶.
 *
 * <p>Changes the proposal in place. One call at a time. Cost: O(1).
 */
@Plugin(
    name = "bit-flip",
    summary = "the worker's own gradient, occasionally with a flipped bit, as from faulty hardware")
public final class BitFlip implements LocalAttack {
  /** The bits that may be wrong. */
  public enum Bits {
    /** Any of the 32. */
    ANY(0, 32),

    /** Bits 23 to 30, which scale the number. */
    EXPONENT(23, 31),

    /** Bits 0 to 22, which change it by less than itself. */
    MANTISSA(0, 23),

    /** Bit 31. */
    SIGN(31, 32);

    private final int from;
    private final int to;

    Bits(int from, int to) {
      this.from = from;
      this.to = to;
    }
  }

  /** Where the wrong bit is. */
  public enum Where {
    /** In the proposal. */
    ROW,

    /** In the worker's copy of a parameter, for one gradient. */
    WEIGHT
  }

  private final double probability;
  private final Where where;
  private final Bits bits;
  private final Seed seed;

  /**
   * @param probability p, in [0, 1]
   * @param bits which may be wrong
   * @param where whether the proposal or a parameter is hit
   * @param seed of every step's draws
   */
  public BitFlip(
      @Arg(name = "probability", value = "0.01", min = 0, max = 1, help = "of an error at a step")
          double probability,
      @Arg(name = "bits", value = "any", help = "which may be wrong") Bits bits,
      @Arg(
              name = "where",
              value = "row",
              help = "row: in the proposal; weight: in a parameter while the gradient is computed")
          Where where,
      Seed seed) {
    this.probability = probability;
    this.bits = bits;
    this.where = where;
    this.seed = seed;
  }

  @Override
  public boolean corruptsParameters() {
    return where == Where.WEIGHT;
  }

  @Override
  public void corrupt(long step, float[] parameters) {
    flip(step, parameters);
  }

  @Override
  public boolean tamper(long step, float[] proposal) {
    if (where == Where.ROW) {
      flip(step, proposal);
    }
    return true;
  }

  private void flip(long step, float[] values) {
    SplittableRandom random = seed.derive("bit-flip", step).random();
    if (random.nextDouble() < probability) {
      int coordinate = random.nextInt(values.length);
      int bit = bits.from + random.nextInt(bits.to - bits.from);
      int value = Float.floatToRawIntBits(values[coordinate]);
      values[coordinate] = Float.intBitsToFloat(value ^ 1 << bit);
    }
  }
}
