package dev.garrison.experiments;

import com.google.common.math.IntMath;
import dev.garrison.core.Seed;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The order of a worker's classes under {@link BatchOrder#SOFTLY_BALANCED}, and the logit offsets
 * that go with it. A round repeats for ever, and each class's turns are spread evenly over it.
 * Stored runs and sites depend on these numbers, and {@code classes.py} repeats them. Immutable.
 */
public final class SoftBalance {
  /** Divided by the number of classes, the examples from which a class is drawn in full. */
  private static final int FULL_WEIGHT = 128;

  /**
   * The least share of a class, relative to the worker's commonest. Without it, a worker would
   * never compare its own classes with those that it lacks.
   */
  private static final double FLOOR = 0.07;

  /** The index-th turn of a class, at a place between 0 and 1 in the round. */
  private record Turn(int owner, int index, double place) {}

  private final int[] turns;
  private final List<Turn> round = new ArrayList<>();

  /**
   * Lays out the round of one worker.
   *
   * @param sizes the number of examples of each class that the worker has
   * @param classes the number of all classes, including those that it lacks
   */
  public SoftBalance(int[] sizes, int classes, Seed seed) {
    turns = turns(sizes, classes);
    SplittableRandom phases = seed.derive("rounds").random();
    for (int k = 0; k < turns.length; k++) {
      double phase = phases.nextDouble();
      for (int index = 0; index < turns[k]; index++) {
        round.add(new Turn(k, index, (index + phase) / turns[k]));
      }
    }
    round.sort(Comparator.comparingDouble(Turn::place));
  }

  /**
   * Returns how often each class is drawn in a round: once for each example, up to a limit. No
   * class that the worker has falls below the floor, so that its offset is exact.
   */
  public static int[] turns(int[] sizes, int classes) {
    int full = IntMath.divide(FULL_WEIGHT, classes, RoundingMode.CEILING);
    int most = Math.min(full, IntStream.of(sizes).max().orElseThrow());
    int least = (int) Math.ceil(FLOOR * most);
    return IntStream.of(sizes)
        .map(size -> size == 0 ? 0 : Math.max(least, Math.min(size, most)))
        .toArray();
  }

  /** Returns the shares whose logarithms are the offsets, given the sizes of all classes. */
  public static double[] offsetShares(int[] sizes) {
    int[] turns = turns(sizes, sizes.length);
    double most = Math.max(1, IntStream.of(turns).max().orElseThrow());
    return IntStream.of(turns).mapToDouble(count -> Math.max(FLOOR, count / most)).toArray();
  }

  /** Returns the class at a position of the endless order, as an index of the given sizes. */
  public int classAt(long position) {
    return turnAt(position).owner;
  }

  /** Returns how often the class at a position has been drawn before. */
  public long drawsBefore(long position) {
    Turn turn = turnAt(position);
    return position / round.size() * turns[turn.owner] + turn.index;
  }

  private Turn turnAt(long position) {
    return round.get((int) (position % round.size()));
  }
}
