package dev.garrison.results.suspects;

import static dev.garrison.results.suspects.ProposalEvidence.AGREEMENT;
import static dev.garrison.results.suspects.ProposalEvidence.JUMP;
import static dev.garrison.results.suspects.ProposalEvidence.LEARNING;
import static dev.garrison.results.suspects.ProposalEvidence.LEAST_PROPOSALS;
import static dev.garrison.results.suspects.ProposalEvidence.TIMES_LONGER;
import static dev.garrison.results.suspects.ProposalEvidence.count;
import static dev.garrison.results.suspects.ProposalEvidence.mean;

import dev.garrison.results.records.ProposalStats;
import java.util.List;
import java.util.function.Function;

/**
 * Decides whether one worker's proposals differ from the others' only as rows, epochs, batch sizes
 * or privacy noise make them differ. These set a length from the first step on, and never reverse
 * the direction while there is much to learn.
 */
final class SizeEvidence {
  /** Times the cosine, the longest that size explains; a factor of 100 counts despite noise. */
  private static final double LONGEST = 80;

  /** The longest that noise explains, which has no direction. */
  private static final double LONGEST_NOISE = 16;

  /** Noise has a cosine of 0; the rest is margin. */
  private static final double LEAST_COSINE = -0.1;

  /**
   * Under privacy, lengths do not show when learning slows, so only so many proposals are early.
   */
  private static final int EARLY = 64;

  /** A worker that moves the aggregate as much as so many others does not merely differ. */
  private static final double DOMINANT = 3;

  private final List<ProposalStats> rows;
  private final Function<ProposalStats, MedianWorker> usual;
  private final Inequality inequality;
  private final List<ProposalStats> first;
  private final List<ProposalStats> early;

  /** Takes the worker's comparable rows, in order. Without any, size explains nothing. */
  SizeEvidence(
      List<ProposalStats> rows,
      Function<ProposalStats, MedianWorker> usual,
      Inequality inequality) {
    this.rows = rows;
    this.usual = usual;
    this.inequality = inequality;
    first = prefix(LEAST_PROPOSALS);
    long learning =
        prefix(EARLY).stream()
            .map(usual)
            .takeWhile(median -> median.greatestNorm() >= LEARNING * median.peakNorm())
            .count();
    early = rows.subList(0, Math.max(first.size(), (int) learning));
  }

  private List<ProposalStats> prefix(int proposals) {
    int end = 0;
    while (end < rows.size() && count(rows.subList(0, end)) < proposals) {
      end++;
    }
    return rows.subList(0, end);
  }

  /** The length of its first proposals, as a multiple of the median worker's. */
  double scale() {
    return mean(first, this::relativeNorm);
  }

  /** Whether size may be why it sent long proposals. */
  boolean explainsLength() {
    return inequality.inLength()
        && agreement(early) > LEAST_COSINE
        && scale() < Math.max(LONGEST_NOISE, LONGEST * agreement(first))
        && rows.stream()
            .allMatch(row ->
                row.greatestNorm() < JUMP * Math.max(1, scale()) * usual.apply(row).peakNorm())
        && !reverses();
  }

  /** Whether size may also be why it is far from the aggregate, or has little influence. */
  boolean explainsDistance() {
    // Noise lowers a cosine by the factor that it adds to the length
    double noise = scale() < TIMES_LONGER ? Math.max(1, scale()) : 1;
    double others = mean(early, row -> usual.apply(row).cosine());
    return inequality.inSpread()
        && (inequality.inLength()
            ? explainsLength()
            : scale() < DOMINANT && scale() > 1 / DOMINANT && !reverses())
        && others > 0
        && noise * mean(early, ProposalStats::cosine) >= others / 2
        && rows.stream().allMatch(this::isSteady)
        && !dominates();
  }

  /** Whether the defence lets its length into the aggregate, or may do so. */
  boolean dominates() {
    return contribution() >= DOMINANT;
  }

  /** Influence times relative length, which is 1 for the median worker under the average. */
  double contribution() {
    return mean(
        rows,
        row ->
            (Float.isNaN(row.influence()) ? 1 : row.influence())
                * (inequality.bounded() ? 1 : relativeNorm(row)));
  }

  /** A worker that decides the aggregate agrees with it, so the others' cosine counts too. */
  private double agreement(List<ProposalStats> some) {
    return mean(some, row -> Math.min(row.cosine(), usual.apply(row).cosine()));
  }

  /** Data that the model neglects turn away slowly. One window may hold both directions. */
  private boolean reverses() {
    for (int i = 1; i < rows.size(); i++) {
      ProposalStats row = rows.get(i);
      if (row.compared() >= LEAST_PROPOSALS
          && row.cosine() <= -AGREEMENT
          && usual.apply(row).cosine() >= AGREEMENT
          && rows.get(Math.max(0, i - 2)).cosine() >= AGREEMENT) {
        return true;
      }
    }
    return false;
  }

  /** The others' proposals shrink faster if the model fits only them, which is no growth. */
  private boolean isSteady(ProposalStats row) {
    return relativeNorm(row) > scale() / LONGEST
        && (relativeNorm(row) < JUMP * scale() || row.norm() < mean(first, ProposalStats::norm));
  }

  private double relativeNorm(ProposalStats row) {
    return row.norm() / usual.apply(row).norm();
  }
}
