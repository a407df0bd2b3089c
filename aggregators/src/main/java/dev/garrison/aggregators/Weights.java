package dev.garrison.aggregators;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.ImmutableLongArray;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * How much each worker counts in a rule: as many times as its weight says, as if it had sent its
 * row that often. Whole numbers, so that rules compare sums of them exactly. Immutable.
 *
 * <p>A rule that takes weights asks for them as a constructor parameter. Whoever provides them
 * knows them from elsewhere than the workers: one that states its own weight outvotes the others.
 */
public final class Weights {
  /** Up to here every sum of weights is a double too. */
  private static final long MOST = 1L << 53;

  private static final Weights EQUAL = new Weights(ImmutableLongArray.of());

  /** By worker; empty if nobody said how many workers there are. */
  private final ImmutableLongArray byWorker;

  private final boolean isEqual;

  private Weights(ImmutableLongArray byWorker) {
    this.byWorker = byWorker;
    this.isEqual = byWorker.stream().distinct().count() <= 1;
  }

  /** Every worker counts the same, however many there are. */
  public static Weights equal() {
    return EQUAL;
  }

  /**
   * A weight for each worker.
   *
   * @param byWorker at least one, each more than 0, their sum at most 2⁵³; the index is the
   *     worker's id
   */
  public static Weights of(long... byWorker) {
    checkArgument(byWorker.length > 0, "weights: expected at least one");
    long left = MOST;
    for (int i = 0; i < byWorker.length; i++) {
      checkArgument(byWorker[i] >= 1, "weights[%s]: expected at least 1, got %s", i, byWorker[i]);
      checkArgument(
          byWorker[i] <= left,
          "weights: expected a sum of at most %s, got more at worker %s",
          MOST,
          i);
      left -= byWorker[i];
    }
    return new Weights(ImmutableLongArray.copyOf(byWorker));
  }

  /** Whether every worker counts the same. Rules then compute as if there were no weights. */
  public boolean isEqual() {
    return isEqual;
  }

  /** Weight of a worker; 1 for {@link #equal}. */
  public long of(int worker) {
    return byWorker.isEmpty() ? 1 : byWorker.get(worker);
  }

  /**
   * The same with no weight greater than {@code cap}.
   *
   * @param cap at least 1
   */
  public Weights capped(long cap) {
    checkArgument(cap >= 1, "cap: expected at least 1, got %s", cap);
    return byWorker.isEmpty()
        ? this
        : new Weights(
            ImmutableLongArray.copyOf(byWorker.stream().map(weight -> Math.min(weight, cap))));
  }

  /** Number of workers, or {@code otherwise} if nobody said. */
  int workers(int otherwise) {
    return byWorker.isEmpty() ? otherwise : byWorker.length();
  }

  /**
   * Check at a rule's construction.
   *
   * @throws IllegalArgumentException if some of the workers have no weight
   */
  Weights checkFor(Cohort cohort) {
    checkArgument(
        workers(cohort.n()) >= cohort.n(),
        "weights: expected one for each of n=%s workers, got %s",
        cohort.n(),
        workers(0));
    return this;
  }

  /** Weights of the workers whose rows these are, in order. */
  long[] ofRows(Proposals proposals) {
    return IntStream.range(0, proposals.count()).mapToLong(i -> of(proposals.worker(i))).toArray();
  }

  /** Each weight over the sum of all. */
  static double[] shares(long[] weights) {
    double total = Arrays.stream(weights).sum();
    return Arrays.stream(weights).mapToDouble(weight -> weight / total).toArray();
  }
}
