package dev.garrison.runner.recommendation;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.DoubleFunction;

/**
 * Searches the step lengths …, 0.1, 0.3, 1, 3, 10, … times a first guess, which is rung 0. A rung's
 * loss is the worse of a clean and an attacked trial. The search finds the lowest such loss, and
 * only then asks whether that is clearly below the loss at its start. It may end halfway between
 * two rungs. Not thread-safe.
 */
final class RateLadder {
  /** The search looks so far beyond a useless rung, since several can be equally useless. */
  private static final int PATIENCE = 4;

  private static final int MAX_RUNG = 12;
  private static final int UP = 1;
  private static final int DOWN = -1;
  private static final double HALF = 0.5;

  /**
   * The result of one trial.
   *
   * @param loss infinite if the trial has ruined the model
   * @param margin by how much another loss must be lower to count
   * @param hasLearnt whether the model's answers depend on its inputs
   */
  record Score(double loss, double margin, boolean hasLearnt) {
    static final Score RUINED = new Score(Double.POSITIVE_INFINITY, 0, false);

    /** Returns the bound below which a loss is at most one standard error higher. */
    double asGood() {
      return Math.nextUp(loss + margin / 2);
    }

    /** Returns the bound below which a loss is clearly lower. */
    double clearGain() {
      return loss - margin;
    }
  }

  private final DoubleFunction<Score> clean;
  private final DoubleFunction<Score> attacked;

  /** Makes each trial at most once. */
  RateLadder(DoubleFunction<Score> clean, DoubleFunction<Score> attacked) {
    this.clean = memoized(clean);
    this.attacked = memoized(attacked);
  }

  private static DoubleFunction<Score> memoized(DoubleFunction<Score> trial) {
    Map<Double, Score> scores = new HashMap<>();
    return rung -> scores.computeIfAbsent(rung, trial::apply);
  }

  /** Returns how many times longer a rung's steps are than those of rung 0. */
  static double factor(double rung) {
    int below = (int) Math.floor(rung);
    double rise = wholeFactor(below + 1) / wholeFactor(below);
    return wholeFactor(below) * StrictMath.pow(rise, rung - below);
  }

  private static double wholeFactor(int rung) {
    return StrictMath.pow(10, Math.floorDiv(rung, 2)) * (1 + 2 * Math.floorMod(rung, 2));
  }

  /** Returns a rung's loss without an attack. */
  double cleanLoss(double rung) {
    return clean.apply(rung).loss;
  }

  /** Returns the rung to use: the start, unless it is on the edge or another is clearly better. */
  double search(int start) {
    int rung = searchWholeRungs(start);
    if (rung == start && isOnEdge(start)) {
      return start - HALF;
    }
    return gainsHalfway(start, rung) ? rung + HALF : rung;
  }

  /**
   * Returns whether the next rung ruins the model, while the one below learns as well. A run is
   * longer than its trial, so it can reach the instability that the trial has just missed.
   */
  private boolean isOnEdge(int rung) {
    Score below = clean.apply(rung - 1);
    return Double.isInfinite(cleanLoss(rung + 1))
        && below.hasLearnt
        && below.loss < clean.apply(rung).asGood();
  }

  /**
   * Returns whether half a rung more gains with and without an attack. It is tried where honest
   * workers would prefer the next rung, since the best rate then often lies between the two.
   */
  private boolean gainsHalfway(int start, int rung) {
    return cleanLoss(rung + 1) < cleanLoss(rung)
        && cleanLoss(rung + HALF) < cleanLoss(rung)
        && isBelow(rung + HALF, Math.min(worse(rung).loss, worse(start).clearGain()));
  }

  private int searchWholeRungs(int start) {
    int raised = mayRise(start) ? choose(start, UP) : start;
    if (raised > start) {
      return raised;
    }
    // An attack that succeeds at every rate would favour not training at all. So it cannot lower a
    // start that suits honest workers, and otherwise costs at most one rung.
    int withoutAttack = new RateLadder(clean, clean).choose(start, DOWN);
    if (withoutAttack == start) {
      return start;
    }
    int lowered = choose(start, DOWN);
    return lowered == start ? withoutAttack : Math.max(withoutAttack - 1, lowered);
  }

  /** A higher rung cannot win without a gain for honest workers, whose trials cost half as much. */
  private boolean mayRise(int start) {
    Score honest = clean.apply(start);
    return Double.isFinite(honest.loss)
        && (!honest.hasLearnt || cleanLoss(start + 1) < honest.loss);
  }

  private int choose(int start, int direction) {
    SortedSet<Integer> visited = new TreeSet<>(Set.of(start));
    int bestRung = walk(start, direction, visited);
    if (bestRung == start) {
      return start;
    }
    Score best = worse(bestRung);
    double clearGain = worse(start).clearGain();
    double midway = (cleanLoss(bestRung) + best.loss) / 2;
    // Within one standard error of the best, the lowest rung is farthest from instability
    for (int rung : visited) {
      // An attack slows a low rate, which a long run makes up for, but its harm to a high rate
      // grows. So the mean of a higher rung's two losses must also beat a lower one's clean loss.
      boolean catchesUp = direction == UP && cleanLoss(rung) < midway;
      if (catchesUp || isBelow(rung, Math.min(best.asGood(), clearGain))) {
        return isBelow(rung, clearGain) ? rung : start;
      }
    }
    return start;
  }

  /** Walks in a direction while that promises a gain, and returns the rung with the lowest loss. */
  private int walk(int start, int direction, SortedSet<Integer> visited) {
    int best = start;
    boolean goesOn = true;
    for (int rung = start + direction; goesOn && Math.abs(rung) <= MAX_RUNG; rung += direction) {
      visited.add(rung);
      Score record = worse(best);
      if (isBelow(rung, record.loss)) {
        best = rung;
      }
      // Rates that are all far too high, or all far too low, have about the same loss
      boolean onPlateau = !record.hasLearnt && Math.abs(rung - best) < PATIENCE;
      double slack = onPlateau ? record.margin : -record.margin / 4;
      boolean leavesRuins = direction == DOWN && Double.isInfinite(record.loss);
      goesOn = leavesRuins || isBelow(rung, record.loss + slack);
    }
    return best;
  }

  /** Returns whether both of a rung's losses are below another. */
  private boolean isBelow(double rung, double loss) {
    return cleanLoss(rung) < loss && attacked.apply(rung).loss < loss;
  }

  private Score worse(int rung) {
    Score honest = clean.apply(rung);
    if (Double.isInfinite(honest.loss)) {
      return honest;
    }
    Score underAttack = attacked.apply(rung);
    return underAttack.loss > honest.loss ? underAttack : honest;
  }
}
