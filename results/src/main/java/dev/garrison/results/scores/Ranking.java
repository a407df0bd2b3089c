package dev.garrison.results.scores;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * How well one class's probability ranks its examples above the others.
 *
 * @param name of the class
 * @param share of the examples that belong to it
 * @param auc the area under the ROC curve; a tie counts half
 * @param averagePrecision the sum over thresholds of precision times the gain in recall
 * @param curve by falling threshold, thinned for drawing
 */
public record Ranking(
    String name, double share, double auc, double averagePrecision, List<Threshold> curve) {
  /** A threshold is kept once the two rates together have moved this far, so about 200 at most. */
  private static final double RESOLUTION = 0.01;

  /**
   * A point of the ROC and precision-recall curves.
   *
   * @param falsePositiveRate share of the other examples that reach the threshold
   * @param recall share of the class's examples that reach it
   * @param precision share of the class among all that reach it
   */
  public record Threshold(float falsePositiveRate, float recall, float precision) {}

  /** Requires a name, and copies the curve. */
  public Ranking {
    Objects.requireNonNull(name);
    curve = List.copyOf(curve);
  }

  /**
   * Ranks class k, which needs examples both in and outside it. Only its own p examples are sorted,
   * so n examples cost O(n log p).
   */
  static Ranking of(String name, int k, int[] targets, float[] probabilities) {
    int[] levels = distinctLevels(k, targets, probabilities);
    // Place 2j + 1 is level j, and place 2j is everything between it and the level below
    int[] others = new int[2 * levels.length + 1];
    int[] own = new int[others.length];
    for (int i = 0; i < targets.length; i++) {
      int[] counts = targets[i] == k ? own : others;
      counts[place(levels, Float.floatToRawIntBits(probabilities[i]))]++;
    }
    return ofCounts(name, own, others);
  }

  /** A binary search without branches, which a processor would mispredict half of the time. */
  private static int place(int[] levels, int bits) {
    int at = 0;
    for (int left = levels.length; left > 1; left -= left >>> 1) {
      int half = left >>> 1;
      at += half & ((levels[at + half] - bits - 1) >> 31);
    }
    return 2 * at + 1 + Integer.signum(bits - levels[at]);
  }

  /** Probabilities are not negative, so their bits are in their order. */
  private static int[] distinctLevels(int k, int[] targets, float[] probabilities) {
    int[] levels = new int[targets.length];
    int count = 0;
    for (int i = 0; i < targets.length; i++) {
      if (targets[i] == k) {
        levels[count++] = Float.floatToRawIntBits(probabilities[i]);
      }
    }
    Arrays.sort(levels, 0, count);
    int distinct = 1;
    for (int i = 1; i < count; i++) {
      if (levels[i] != levels[distinct - 1]) {
        levels[distinct++] = levels[i];
      }
    }
    return Arrays.copyOf(levels, distinct);
  }

  private static Ranking ofCounts(String name, int[] own, int[] others) {
    double positives = Arrays.stream(own).sum();
    double negatives = Arrays.stream(others).sum();
    double found = 0;
    double alarms = 0;
    double area = 0;
    double precisions = 0;
    double drawn = -1;
    List<Threshold> curve = new ArrayList<>();
    for (int place = own.length - 1; place >= 0; place--) {
      if (own[place] + others[place] == 0) {
        continue;
      }
      area += others[place] * (found + own[place] / 2.0);
      found += own[place];
      alarms += others[place];
      double precision = found / (found + alarms);
      precisions += own[place] * precision;
      double moved = found / positives + alarms / negatives;
      if (moved - drawn >= RESOLUTION || found == positives) {
        curve.add(
            new Threshold(
                (float) (alarms / negatives), (float) (found / positives), (float) precision));
        drawn = moved;
      }
    }
    return new Ranking(
        name,
        positives / (positives + negatives),
        area / (positives * negatives),
        precisions / positives,
        curve);
  }
}
