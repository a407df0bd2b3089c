package dev.garrison.experiments.partitions;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The examples of each class are shared out in proportions drawn from a symmetric Dirichlet
 * distribution over the workers: with small α a class sits with few workers, with large α the
 * workers look alike. A worker left with nothing gets one example of the worker that has most
 * (lowest id on ties). Every example goes to exactly one worker.
 *
 * <p>Needs data with classes and an example per worker. Immutable, any thread.
 */
@Plugin(
    name = "dirichlet",
    summary = "non-i.i.d.: each class is split in Dirichlet(alpha) proportions",
    paper = "Yurochkin et al. 2019, Bayesian Nonparametric Federated Learning of Neural Networks")
public final class Dirichlet implements Partition {
  private final double alpha;

  /**
   * @param alpha concentration; small: a class sits with few workers
   */
  public Dirichlet(
      @Arg(
              name = "alpha",
              value = "0.5",
              min = 1e-6,
              max = 1e6,
              help = "concentration; the smaller, the more heterogeneous the workers' data")
          double alpha) {
    this.alpha = alpha;
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    Shards.check("dirichlet", data, workers);
    Shards.checkClasses("dirichlet", data);
    List<List<Integer>> shards =
        Stream.<List<Integer>>generate(ArrayList::new).limit(workers).toList();
    SplittableRandom random = seed.random();
    for (int[] members : Shards.byClass(data)) {
      Draws.shuffle(members, random);
      deal(members, proportions(workers, random), shards);
    }
    feedTheEmpty(shards);
    return shards.stream().map(Ints::toArray).toArray(int[][]::new);
  }

  private double[] proportions(int workers, SplittableRandom random) {
    double[] weights = new double[workers];
    Arrays.setAll(weights, w -> Draws.logGamma(random, alpha));
    double greatest = Doubles.max(weights);
    double sum = 0;
    for (int w = 0; w < workers; w++) {
      weights[w] = StrictMath.exp(weights[w] - greatest);
      sum += weights[w];
    }
    for (int w = 0; w < workers; w++) {
      weights[w] /= sum;
    }
    return weights;
  }

  private static void deal(int[] members, double[] proportions, List<List<Integer>> shards) {
    double share = 0;
    int next = 0;
    for (int w = 0; w < proportions.length; w++) {
      share += proportions[w];
      boolean last = w == proportions.length - 1;
      int end = last ? members.length : (int) Math.min(members.length, share * members.length);
      for (; next < end; next++) {
        shards.get(w).add(members[next]);
      }
    }
  }

  private static void feedTheEmpty(List<List<Integer>> shards) {
    for (List<Integer> shard : shards) {
      if (shard.isEmpty()) {
        List<Integer> most = Collections.max(shards, Comparator.comparingInt(List::size));
        shard.add(most.remove(most.size() - 1));
      }
    }
  }
}
