package dev.garrison.runner.recommendation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.apache.logging.log4j.LogManager;

/**
 * Searches the step lengths …, 0.1, 0.3, 1, 3, 10, … times a first guess, which is rung 0. It
 * leaves a rung only for one whose trial is clearly better. Not thread-safe.
 */
final class RateLadder {
  /** The search looks so far beyond its best rung, since several can be equally useless. */
  private static final int PATIENCE = 4;

  private static final int MAX_RUNG = 12;

  private final IntToDoubleFunction trial;
  private final double initialLoss;
  private final double margin;
  private final Map<Integer, Double> losses = new HashMap<>();

  /**
   * @param trial gives a rung's loss, which is infinite if the rung ruins the model
   * @param margin the least difference of two losses that counts
   */
  RateLadder(IntToDoubleFunction trial, double initialLoss, double margin) {
    this.initialLoss = initialLoss;
    this.trial = trial;
    this.margin = margin;
  }

  /** Returns how many times longer a rung's steps are than those of rung 0. */
  static double factor(int rung) {
    return StrictMath.pow(10, Math.floorDiv(rung, 2)) * (1 + 2 * Math.floorMod(rung, 2));
  }

  /** Returns a rung's loss. Each rung is tried once. */
  double loss(int rung) {
    return losses.computeIfAbsent(rung, this::tryOut);
  }

  private double tryOut(int rung) {
    double loss = trial.applyAsDouble(rung);
    LogManager.getLogger().debug("the trial of rung {} has the loss {} ± {}", rung, loss, margin);
    return loss;
  }

  /** Walks down from a rung, and then up, and returns the best one. */
  int search(int start) {
    return walk(walk(start, -1, margin), 1, margin / 4);
  }

  /**
   * Steps that are far too short hardly change the loss. So a rung also wins if it doubles the gain
   * over the initial loss, by at least a smaller margin.
   */
  private int walk(int start, int direction, double minMargin) {
    int best = start;
    int rung = start + direction;
    // An infinite loss passes both tests against another, so the walk leaves ruinous rungs behind
    while (Math.abs(rung - best) <= PATIENCE
        && Math.abs(rung) <= MAX_RUNG
        && loss(rung) <= loss(best) + margin) {
      double gain = initialLoss - loss(best);
      if (loss(rung) <= loss(best) - Math.min(margin, Math.max(minMargin, gain))) {
        best = rung;
      }
      rung += direction;
    }
    return best;
  }
}
