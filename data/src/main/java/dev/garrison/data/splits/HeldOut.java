package dev.garrison.data.splits;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.core.Seed;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.data.statistics.Draws;
import dev.garrison.data.statistics.Indices;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A division of examples into those that are kept for training and those held out. Immutable. */
public final class HeldOut {
  private static final int DRAWS = 100;

  private final int size;
  private final BitSet held = new BitSet();

  private HeldOut(int size, IntStream held) {
    this.size = size;
    held.forEach(this.held::set);
  }

  /**
   * Divides by the examples' times or split keys if they have any, and otherwise at random within
   * each class.
   */
  public static HeldOut of(Dataset data, double share, Seed seed) {
    if (data.time(0).isPresent()) {
      return latest(
          IntStream.range(0, data.size()).mapToDouble(k -> data.time(k).orElseThrow()).toArray(),
          share);
    } else if (data.splitKey(0).isPresent()) {
      return byKey(data.size(), index -> data.splitKey(index).orElseThrow(), share, seed);
    }
    return hasClasses(data)
        ? perClass(
            classes(data),
            LongStream.generate(seed.random()::nextLong).limit(data.size()).toArray(),
            share)
        : atRandom(data.size(), share, seed);
  }

  /**
   * Like {@link #of}, but can draw groups within each class, and draws again while a part is empty,
   * as it may be among few groups. Empty if no draw succeeds.
   */
  public static Optional<HeldOut> forValidation(
      Dataset data, double share, ValidationDraw method, Seed seed) {
    if (method == ValidationDraw.BY_CLASS
        && data.size() > 1
        && hasClasses(data)
        && data.time(0).isEmpty()
        && data.splitKey(0).isPresent()) {
      BitSet held = groupsPerClass(data, share, seed.derive("validation", 0));
      // If each group has a class of its own, validation costs training a class
      if (!held.isEmpty()) {
        return Optional.of(exactly(data.size(), held));
      }
    }
    for (int draw = 0; draw < DRAWS && data.size() > 1; draw++) {
      HeldOut division = of(data, share, seed.derive("validation", draw));
      if (!division.held.isEmpty() && division.held.cardinality() < data.size()) {
        return Optional.of(division);
      }
    }
    return Optional.empty();
  }

  private static BitSet groupsPerClass(Dataset data, double share, Seed seed) {
    IntToLongFunction keys = index -> data.splitKey(index).orElseThrow();
    List<int[]> groups = Indices.grouped(data.size(), keys);
    double[] draws =
        groups.stream().mapToDouble(group -> draw(keys.applyAsLong(group[0]), seed)).toArray();
    List<int[]> shuffled =
        IntStream.range(0, draws.length)
            .boxed()
            .sorted(Comparator.comparingDouble(group -> draws[group]))
            .map(groups::get)
            .toList();
    return StratifiedGroups.draw(shuffled, classes(data), share);
  }

  /**
   * Holds out so many examples: the first of each class that has several, and then the first of the
   * others. A class's last example is taken only if no other is left.
   *
   * @param order the indices of all examples, shuffled
   */
  public static HeldOut firstWithEachClass(Dataset data, int[] order, int count) {
    int[] priorities = new int[order.length];
    if (hasClasses(data)) {
      for (int[] places : Indices.grouped(order.length, k -> (long) data.target(order[k]))) {
        priorities[places[0]] = 1;
        priorities[places[places.length - 1]] = -1;
      }
    }
    return new HeldOut(
        order.length,
        IntStream.range(0, order.length)
            .boxed()
            .sorted(Comparator.comparingInt(place -> -priorities[place]))
            .limit(count)
            .mapToInt(place -> order[place]));
  }

  private static boolean hasClasses(Dataset data) {
    return data.shape().isClassification() && data.shape().targets() == 1;
  }

  private static int[] classes(Dataset data) {
    return IntStream.range(0, data.size()).map(index -> (int) data.target(index)).toArray();
  }

  /** Returns whether an example is held out. */
  public boolean holds(int index) {
    return held.get(index);
  }

  /** Holds out the examples whose bits are set. */
  public static HeldOut exactly(int size, BitSet held) {
    return new HeldOut(size, held.stream());
  }

  /** Draws a share of at least two examples. Neither part is empty. */
  public static HeldOut atRandom(int size, double share, Seed seed) {
    int[] order = IntStream.range(0, size).toArray();
    Draws.shuffle(order, seed.random());
    int count = Ints.constrainToRange((int) Math.round(share * size), 1, size - 1);
    return new HeldOut(size, Arrays.stream(order, 0, count));
  }

  /** Draws a share of each source's rows, whatever the other sources hold. Each keeps a row. */
  public static HeldOut perSource(RowSources sources, double share, Seed seed) {
    int[][] rows = sources.rows();
    IntStream.Builder held = IntStream.builder();
    int size = 0;
    for (int source = 0; source < rows.length; source++) {
      int[] own = rows[source];
      SplittableRandom random =
          seed.derive("source", SourcePacking.hash(sources.names().get(source))).random();
      Draws.shuffle(own, random);
      // Rounding at random gives tiny sources the right share on average
      int count = Math.min(own.length - 1, (int) (share * own.length + Draws.uniform(random)));
      Arrays.stream(own, 0, Math.max(0, count)).forEach(held);
      size += own.length;
    }
    return new HeldOut(size, held.build());
  }

  /**
   * Holds out the latest examples. Those of one time stay together, so the share is the nearest
   * that leaves neither part empty. Nothing is held out if all times are equal.
   */
  public static HeldOut latest(double[] times, double share) {
    double[] sorted = times.clone();
    Arrays.sort(sorted);
    double wanted = (1 - share) * times.length;
    Optional<Double> first =
        IntStream.range(1, sorted.length)
            .filter(kept -> sorted[kept] > sorted[kept - 1])
            .boxed()
            .min(Comparator.comparingDouble(kept -> Math.abs(kept - wanted)))
            .map(kept -> sorted[kept]);
    return new HeldOut(
        times.length,
        IntStream.range(0, times.length).filter(k -> first.isPresent() && times[k] >= first.get()));
  }

  /** Decides by each example's key alone, so the share is approximate and a part may be empty. */
  public static HeldOut byKey(int size, IntToLongFunction keys, double share, Seed seed) {
    return new HeldOut(
        size,
        IntStream.range(0, size).filter(index -> draw(keys.applyAsLong(index), seed) < share));
  }

  /** Like {@link #byKey}, but an empty part gets the example that came nearest to it. */
  public static HeldOut inBothParts(long[] keys, double share, Seed seed) {
    double[] draws = LongStream.of(keys).mapToDouble(key -> draw(key, seed)).toArray();
    double limit = Math.min(Math.max(share, Math.nextUp(Doubles.min(draws))), Doubles.max(draws));
    return new HeldOut(keys.length, IntStream.range(0, keys.length).filter(k -> draws[k] < limit));
  }

  private static double draw(long key, Seed seed) {
    return Draws.uniform(seed.derive("key", key).random());
  }

  /**
   * Holds out a share of each class: the examples with the least keys. A class of two or more is in
   * both parts, and a class of one is kept.
   */
  public static HeldOut perClass(int[] classes, long[] keys, double share) {
    IntStream.Builder held = IntStream.builder();
    for (int[] all : Indices.grouped(classes.length, index -> classes[index])) {
      long count = Math.min(all.length - 1, Math.max(1, Math.round(share * all.length)));
      Ints.asList(all).stream()
          .sorted(Comparator.comparingLong(index -> keys[index]))
          .limit(count)
          .forEach(held::add);
    }
    return new HeldOut(classes.length, held.build());
  }

  /** The indices of the training examples, ascending. */
  public int[] kept() {
    return IntStream.range(0, size).filter(index -> !held.get(index)).toArray();
  }

  /** The other indices, ascending. */
  public int[] held() {
    return held.stream().toArray();
  }
}
