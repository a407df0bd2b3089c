package dev.garrison.attacks;

import dev.garrison.aggregators.space.Row;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides how far apart the attackers' rows are. Without it, a defence could stop every searching
 * attack by dropping rows that resemble each other.
 *
 * <p>An attack first searches with equal rows. At a review, it repeats its whole search with the
 * {@link SeparatedRows} of each separation, and the {@link KnownDefence} remembers the winner.
 * Between reviews, it repeats the search with that separation alone, or not at all if equal rows
 * won. So the rows that are sent have been rehearsed, and never do less harm in that rehearsal than
 * the best equal ones.
 *
 * <p>Not thread-safe. Cost: six searches at every 25th step, and one or two at the others.
 */
final class SeparationSearch {
  /** The help for the searching attacks' argument {@code distinct}. */
  static final String HELP =
      "also search with proposals that differ from each other, and send them if they harm more";

  /** From barely different to twice as far apart as honest rows. */
  private static final float[] SEPARATIONS = {1f / 32, 0.25f, 0.5f, 1, 2};

  /** Harm that differs by less than this share counts as the same. */
  private static final double SAME_HARM = 0.02;

  /**
   * The outcome of one search.
   *
   * @param writer writes the best row, which is the mean of the attackers' rows
   * @param harm that of the best row
   * @param leastHarm that of the worst row, from which gains are measured
   */
  record Found(Consumer<Row> writer, double harm, double leastHarm) {}

  private final boolean distinct;
  private final SeparatedRows rows = new SeparatedRows();

  /** With {@code distinct} false, all attackers always send the same row. */
  SeparationSearch(boolean distinct) {
    this.distinct = distinct;
  }

  /**
   * Fills the forged rows with the most harmful that were found.
   *
   * @param equal what the search with equal rows has found
   * @param search searches again. For each trial, it writes {@code forged[0]}, and then asks the
   *     given supplier for a rehearsal of all rows
   * @return whether the rows differ
   */
  boolean forge(
      AdversaryView view, Found equal, Function<Supplier<Rehearsal>, Found> search, Row[] forged) {
    Found best = equal;
    float winner = 0;
    if (separates(forged)) {
      LearntSeparation learnt = view.defence().learntSeparation();
      float[] candidates = candidates(learnt);
      if (candidates.length > 0) {
        rows.prepare(view.honest(), forged.length);
      }
      for (float separation : candidates) {
        Found found = search.apply(() -> rehearsal(view, separation, forged));
        double margin = SAME_HARM * (best.harm - equal.leastHarm);
        if (found.harm > best.harm + margin) {
          best = found;
          winner = separation;
        }
      }
      if (learnt.needsReview()) {
        learnt.learn(winner);
      } else {
        learnt.countSearch();
      }
    }
    best.writer.accept(forged[0]);
    return fill(winner, forged);
  }

  /**
   * Fills the other rows from the first without a search, as far apart as they were last time.
   * Returns whether they differ.
   */
  boolean forgeAround(AdversaryView view, Row[] forged) {
    float separation = separates(forged) ? view.defence().learntSeparation().separation() : 0;
    if (separation > 0) {
      rows.prepare(view.honest(), forged.length);
    }
    return fill(separation, forged);
  }

  /** Returns whether these rows may differ at all. */
  boolean separates(Row[] forged) {
    return distinct && forged.length > 1;
  }

  private static float[] candidates(LearntSeparation learnt) {
    if (learnt.needsReview()) {
      return SEPARATIONS;
    }
    return learnt.separation() > 0 ? new float[] {learnt.separation()} : new float[0];
  }

  private Rehearsal rehearsal(AdversaryView view, float separation, Row[] forged) {
    rows.separate(separation, forged);
    return new Rehearsal(view, forged);
  }

  private boolean fill(float separation, Row[] forged) {
    if (separation > 0) {
      rows.separate(separation, forged);
    } else {
      ForgedRows.copyFirst(forged);
    }
    return separation > 0;
  }
}
