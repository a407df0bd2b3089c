package dev.garrison.aggregators.gossip.rules;

import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.gossip.WeightingRule;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * MoNNA: a node does not wait for everybody. It takes the first n − b models of its neighbourhood
 * of n, here drawn by the seed, its own among them, and of these the mean of the n − 2b nearest to
 * its own. Goes with {@code --worker-momentum 0.99}. Any thread.
 */
@Plugin(
    name = "monna",
    summary = "nna over the messages that come first, which are drawn",
    paper = "Farhadkhani et al. 2023, Robust Collaborative Learning with Linear Gradient Overhead")
public final class Monna implements WeightingRule {
  private final Seed seed;

  /**
   * @param seed of who is first
   */
  public Monna(Seed seed) {
    this.seed = seed;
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
    for (int k = 0; k < heard; k++) {
      int drawn = k + random.nextInt(left.length - k);
      first[left[drawn]] = true;
      left[drawn] = left[k];
    }
    return first;
  }

  @Override
  public boolean stands(int degree, int byzantine) {
    return degree >= 2 * byzantine;
  }
}
