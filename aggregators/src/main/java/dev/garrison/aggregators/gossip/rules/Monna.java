package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.KeepsOutliers;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * MoNNA: a node does not wait for everybody. It takes the first n − b models of its neighbourhood
 * of n, here drawn by the seed, its own among them, and of these the mean of the n − 2b nearest to
 * its own. Goes with {@code --worker-momentum 0.99}. Any thread.
 */
@Plugin(
    name = "monna",
    summary = "nna over the first messages to arrive, a random sample",
    paper = "Farhadkhani et al. 2023, Robust Collaborative Learning with Linear Gradient Overhead")
@KeepsOutliers(onlyAtZeroF = true)
public final class Monna implements WeightingRule {
  /** Which nodes a Byzantine message reaches in time. */
  public enum Reach {
    /** It has the same chance as an honest one. */
    SAMPLED,
    /** It comes before all honest ones, as in the paper's experiments. */
    ALL
  }

  private final Seed seed;
  private final Reach reach;

  /**
   * @param seed of who is first
   * @param reach whether Byzantine neighbours are always among the first
   */
  public Monna(
      Seed seed,
      @Arg(
              name = "reach",
              value = "sampled",
              help = "all: Byzantine neighbours are always heard first, as in the paper")
          Reach reach) {
    this.seed = seed;
    this.reach = reach;
  }

  @Override
  public double[] shares(Neighbourhood seen) {
    int heard = seen.count() - seen.byzantine();
    boolean[] first = first(seen, heard);
    int kept = heard - seen.byzantine();
    double[] shares = new double[seen.count()];
    Arrays.stream(Shares.nearestFirst(seen))
        .filter(k -> first[k])
        .limit(kept)
        .forEach(k -> shares[k] = 1.0 / (kept + 1));
    return shares;
  }

  private boolean[] first(Neighbourhood seen, int heard) {
    boolean[] first = new boolean[seen.count()];
    int[] left = IntStream.range(0, seen.count()).toArray();
    var random = seed.derive("first", seen.round()).derive("of", seen.node()).random();
    int[] order = new int[left.length];
    for (int k = 0; k < order.length; k++) {
      int drawn = k + random.nextInt(left.length - k);
      order[k] = left[drawn];
      left[drawn] = left[k];
    }
    IntPredicate rushed = k -> reach == Reach.ALL && seen.isRushed(k);
    IntStream.concat(
            IntStream.of(order).filter(rushed), IntStream.of(order).filter(rushed.negate()))
        .limit(heard)
        .forEach(k -> first[k] = true);
    return first;
  }
}
