package dev.garrison.experiments;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * A plan in which each batch's seed derives from one origin. Stored runs depend on these seeds.
 *
 * @param count the number of batches
 */
public record SeededPlan(long count, Seed origin, Selection selection) implements BatchPlan {
  /** Chooses the examples of each batch. One thread at a time. */
  @FunctionalInterface
  public interface Selection {
    /** Writes one index for each place in a batch. */
    void examples(long number, int[] indices);
  }

  /** Returns a plan for training. */
  public static BatchPlan endless(Seed origin, Selection selection) {
    return new SeededPlan(Long.MAX_VALUE, origin, selection);
  }

  /** Returns a plan of one batch. The function is asked again each time that the batch is read. */
  public static BatchPlan single(IntUnaryOperator indexOfSlot) {
    return new SeededPlan(1, new Seed(0), (number, indices) -> Arrays.setAll(indices, indexOfSlot));
  }

  /** Returns a plan of consecutive examples, from an index on. */
  static BatchPlan inOrder(int first, long count) {
    return new SeededPlan(
        count,
        new Seed(0),
        (number, indices) -> {
          int from = Math.toIntExact(first + number * indices.length);
          Arrays.setAll(indices, slot -> from + slot);
        });
  }

  @Override
  public void examples(long number, int[] indices) {
    selection.examples(number, indices);
  }

  @Override
  public Seed seed(long number) {
    return origin.derive("batch", number);
  }
}
