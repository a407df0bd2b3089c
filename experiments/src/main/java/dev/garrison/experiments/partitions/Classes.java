package dev.garrison.experiments.partitions;

import com.google.common.primitives.Ints;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Each worker knows a fixed number of classes only. Classes are handed out in a random order again
 * and again, so that they have equally many holders (up to one); the examples of a class are
 * shuffled and cut equally among its holders. With fewer places than classes some classes go to
 * nobody; otherwise every example goes to exactly one worker.
 *
 * <p>Needs data with classes, no more classes per worker than the data has, and in each class as
 * many examples as holders. Immutable, any thread.
 */
@Plugin(
    name = "classes",
    summary = "each worker has examples of a few classes only",
    paper =
        "McMahan et al. 2017, Communication-Efficient Learning of Deep Networks from Decentralized"
            + " Data")
public final class Classes implements Partition {
  private final int perWorker;

  /**
   * @param perWorker classes of each worker
   */
  public Classes(
      @Arg(name = "per-worker", value = "2", min = 1, help = "classes of each worker")
          int perWorker) {
    this.perWorker = perWorker;
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    Shards.check("classes", data, workers);
    Shards.checkClasses("classes", data);
    int[][] members = Shards.byClass(data);
    int[] classes = IntStream.range(0, members.length).filter(k -> members[k].length > 0).toArray();
    if (perWorker > classes.length) {
      throw new IllegalArgumentException(
          "classes: needs per-worker <= classes in the data, got per-worker=%d, classes=%d"
              .formatted(perWorker, classes.length));
    }
    SplittableRandom random = seed.random();
    Draws.shuffle(classes, random);
    int[][] shards = new int[workers][0];
    for (int at = 0; at < classes.length; at++) {
      deal(classes[at], members[classes[at]], holders(at, classes.length, workers), shards, random);
    }
    return shards;
  }

  /** Workers of the class at a place of the order: place p of all places has class p mod count. */
  private int[] holders(int at, int count, int workers) {
    return IntStream.range(0, workers)
        .filter(w -> Math.floorMod(at - (long) w * perWorker, (long) count) < perWorker)
        .toArray();
  }

  private static void deal(
      int k, int[] members, int[] holders, int[][] shards, SplittableRandom random) {
    if (members.length < holders.length) {
      throw new IllegalArgumentException(
          "classes: needs an example of class %d for each worker that has it, got %d examples for %d workers"
              .formatted(k, members.length, holders.length));
    }
    Draws.shuffle(members, random);
    for (int h = 0; h < holders.length; h++) {
      shards[holders[h]] = Ints.concat(shards[holders[h]], Shards.part(members, holders.length, h));
    }
  }
}
