package dev.garrison.spark;

import java.io.Serializable;
import java.util.List;
import org.apache.spark.api.java.JavaRDD;

/**
 * Divides {@link ShardRow}s by a rank. The highest ranks are for tests, the next for validation,
 * and the others for training, so rows of equal rank stay together.
 */
record Holdout(Rank rank, Part validation, Part test) implements Serializable {
  /**
   * The rows from one rank up to the next part.
   *
   * @param sent the share of them that go to the driver, which is below 1 if a group is huge
   */
  record Part(double from, double sent) implements Serializable {}

  /** Holds out single rows, by their hashes. The second share includes the first. */
  static Holdout byRow(double testShare, double heldShare) {
    return new Holdout(ShardRow::position, new Part(1 - heldShare, 1), new Part(1 - testShare, 1));
  }

  /** Holds out about so many rows. */
  static Holdout byRank(JavaRDD<byte[]> rows, Rank rank, int testRows, int validationRows) {
    JavaRDD<Double> ranks = rows.map(rank::of);
    Part test = highest(ranks, Double.POSITIVE_INFINITY, testRows);
    return new Holdout(rank, highest(ranks, test.from(), validationRows), test);
  }

  private static Part highest(JavaRDD<Double> all, double below, int wanted) {
    JavaRDD<Double> ranks = all.filter(value -> value < below);
    List<Double> top = wanted == 0 ? List.of() : ranks.top(wanted + 1);
    if (top.isEmpty()) {
      return new Part(below, 1);
    }
    // The last rank has further rows, and is taken only if the higher ones are too few
    double last = top.getLast();
    int higher = top.indexOf(last);
    if (2 * higher >= wanted) {
      return new Part(top.get(higher - 1), 1);
    }
    long count = ranks.filter(value -> value >= last).count();
    return new Part(last, Math.min(1, 2.0 * wanted / (double) count));
  }

  boolean isTraining(byte[] row) {
    return rank.of(row) < validation.from();
  }

  boolean isTest(byte[] row) {
    return rank.of(row) >= test.from();
  }

  /** Returns whether a row is held out, and goes to the driver. */
  boolean isSent(byte[] row) {
    return !isTraining(row) && ShardRow.position(row) < (isTest(row) ? test : validation).sent();
  }
}
