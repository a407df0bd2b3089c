package dev.garrison.cluster.codec;

import dev.garrison.core.Seed;
import java.util.Arrays;

/**
 * A codec that sends only some coordinates, as a shorter vector of plain floats. Stateless, any
 * thread.
 */
public abstract class SparseCodec extends PlainFloats {
  private final double ratio;

  /** Takes the share of the coordinates that are sent. */
  protected SparseCodec(double ratio) {
    this.ratio = ratio;
  }

  /** The number k of coordinates that are sent of d. */
  protected final int count(int dimension) {
    return Math.max(1, (int) (ratio * dimension));
  }

  /** The seed of a step, which the server and all workers know. */
  public static Seed ofStep(Seed run, long step) {
    return run.derive("sparse codec", step);
  }

  /** What the receiver multiplies the values by. */
  public abstract float scale(int dimension);

  /**
   * Whether all workers send the same coordinates. If not, each adds what it has left out to its
   * next vector.
   */
  public abstract boolean sharesMask();

  /** Writes the {@link #length} floats that travel for a vector. */
  public final void select(Seed step, float[] vector, float[] sent) {
    select(step, vector, vector, sent);
  }

  /** The same, where the magnitudes in {@code importance} say which coordinates matter. */
  public abstract void select(Seed step, float[] importance, float[] vector, float[] sent);

  /**
   * Puts values in their places, unscaled, and zeros elsewhere. Places that make no sense give a
   * row of NaN.
   */
  public final void scatter(Seed step, float[] sent, float[] vector) {
    Arrays.fill(vector, 0);
    overlay(step, sent, vector);
  }

  /** As {@link #scatter}, but the other coordinates stay as they are. */
  public abstract void overlay(Seed step, float[] sent, float[] vector);

  @Override
  public abstract int length(int dimension);
}
