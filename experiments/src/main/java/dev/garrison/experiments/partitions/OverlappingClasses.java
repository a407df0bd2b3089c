package dev.garrison.experiments.partitions;

import com.google.common.primitives.Ints;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Neighbouring workers know the same classes for the most part: of the classes in a random order,
 * worker w has {@code per-worker} in a row, from number 4w on, and after the last comes the first
 * again. A class is divided among its owners by weights that are drawn from 0.8 to 1. Every example
 * of a class with owners goes to exactly one. Immutable, any thread.
 */
@Plugin(
    name = "overlapping-classes",
    summary = "each worker has most classes, and neighbours share them",
    paper = "Niwa et al. 2021, Asynchronous Decentralized Optimization With Implicit SVR, ICML")
public final class OverlappingClasses implements Partition {
  private static final int STRIDE = 4;
  private static final double LEAST = 0.8;

  private final int perWorker;

  /**
   * @param perWorker classes of each worker
   */
  public OverlappingClasses(
      @Arg(name = "per-worker", value = "8", min = 1, help = "classes of each worker")
          int perWorker) {
    this.perWorker = perWorker;
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    Shards.check("overlapping-classes", data, workers);
    Shards.checkClasses("overlapping-classes", data);
    int[][] members = Shards.byClass(data);
    int count = members.length;
    if (perWorker > count) {
      throw new IllegalArgumentException(
          "overlapping-classes: needs per-worker <= classes, got per-worker=%d, classes=%d"
              .formatted(perWorker, count));
    }
    SplittableRandom random = seed.random();
    int[] order = IntStream.range(0, count).toArray();
    Draws.shuffle(order, random);
    int[][] shards = new int[workers][0];
    for (int at = 0; at < count; at++) {
      int place = at;
      int[] owners =
          IntStream.range(0, workers)
              .filter(w -> Math.floorMod(place - (long) STRIDE * w, (long) count) < perWorker)
              .toArray();
      deal(members[order[at]], owners, shards, random);
    }
    for (int worker = 0; worker < workers; worker++) {
      if (shards[worker].length == 0) {
        throw new IllegalArgumentException(
            "overlapping-classes: no example is left for worker %d; take fewer workers"
                .formatted(worker));
      }
    }
    return shards;
  }

  private static void deal(int[] members, int[] owners, int[][] shards, SplittableRandom random) {
    Draws.shuffle(members, random);
    double[] weights = new double[owners.length];
    Arrays.setAll(weights, owner -> LEAST + (1 - LEAST) * Draws.uniform(random));
    double total = Arrays.stream(weights).sum();
    double before = 0;
    for (int k = 0; k < owners.length; k++) {
      int from = (int) Math.round(members.length * before / total);
      before += weights[k];
      int to =
          k + 1 == owners.length
              ? members.length
              : (int) Math.round(members.length * before / total);
      shards[owners[k]] = Ints.concat(shards[owners[k]], Arrays.copyOfRange(members, from, to));
    }
  }
}
