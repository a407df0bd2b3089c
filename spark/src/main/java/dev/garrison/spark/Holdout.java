package dev.garrison.spark;

import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.spark.api.java.JavaRDD;
import scala.Tuple2;

/**
 * Divides {@link ShardRow}s by a rank. The highest ranks are for tests, the next for validation,
 * and the others for training, so rows of equal rank stay together.
 *
 * @param added lower ranks that are for validation too
 */
record Holdout(Rank rank, Part validation, Part test, Set<Double> added) implements Serializable {
  /**
   * The rows from one rank up to the next part.
   *
   * @param sent the share of them that go to the driver, which is below 1 if a group is huge
   */
  record Part(double from, double sent) implements Serializable {}

  /** Holds out single rows, by their hashes. The second share includes the first. */
  static Holdout byRow(double testShare, double heldShare) {
    return new Holdout(
        ShardRow::position, new Part(1 - heldShare, 1), new Part(1 - testShare, 1), Set.of());
  }

  /** Holds out about so many rows. */
  static Holdout byRank(JavaRDD<byte[]> rows, Rank rank, int testRows, int validationRows) {
    JavaRDD<Double> ranks = rows.map(rank::of);
    Part test = highest(ranks, Double.POSITIVE_INFINITY, testRows);
    return new Holdout(rank, highest(ranks, test.from(), validationRows), test, Set.of());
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

  /**
   * Gives validation the highest rank of each class that it lacks, but leaves each class's lowest
   * rank to training.
   */
  Holdout validatingEachClass(JavaRDD<byte[]> rows, Columns columns) {
    Map<String, Ranks> byClass =
        new HashMap<>(
            rows.filter(row -> !isTest(row))
                .mapToPair(row -> {
                  double own = rank.of(row);
                  return new Tuple2<>(
                      Cells.text(columns.cells(row).get(columns.label())), new Ranks(own, own));
                })
                .reduceByKey(Ranks::span, 1)
                .collectAsMap());
    byClass.remove("");
    Set<Double> lowest = byClass.values().stream().map(Ranks::lowest).collect(Collectors.toSet());
    Set<Double> further =
        byClass.values().stream()
            .map(Ranks::highest)
            .filter(highest -> highest < validation.from() && !lowest.contains(highest))
            .collect(Collectors.toUnmodifiableSet());
    return new Holdout(rank, validation, test, further);
  }

  private record Ranks(double lowest, double highest) implements Serializable {
    Ranks span(Ranks other) {
      return new Ranks(Math.min(lowest, other.lowest), Math.max(highest, other.highest));
    }
  }

  boolean isTraining(byte[] row) {
    double own = rank.of(row);
    return own < validation.from() && !added.contains(own);
  }

  boolean isTest(byte[] row) {
    return rank.of(row) >= test.from();
  }

  /** Returns whether a row is held out, and goes to the driver. */
  boolean isSent(byte[] row) {
    return !isTraining(row) && ShardRow.position(row) < (isTest(row) ? test : validation).sent();
  }
}
