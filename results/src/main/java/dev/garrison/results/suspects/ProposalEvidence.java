package dev.garrison.results.suspects;

import static dev.garrison.results.suspects.Finding.decimals;
import static dev.garrison.results.suspects.Finding.number;

import com.google.common.collect.Iterables;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.StepWindow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Judges what a worker sent, by comparing it with the {@link MedianWorker}.
 *
 * <p>Once a model fits the majority, their gradients shrink. An honest worker with other data then
 * sends the longest proposals, and points against the rest. That is only called unusual. To be
 * called oversized or opposed, a worker must also stand out against the time when everyone had much
 * to learn. {@link SizeEvidence} decides what a worker's size may explain.
 */
final class ProposalEvidence {
  /** Fewer measured proposals show neither a direction nor a habit. */
  static final int LEAST_PROPOSALS = 8;

  /** Just below an order of magnitude, so that a factor of ten counts despite noise. */
  static final double TIMES_LONGER = 8;

  /**
   * A confidently wrong model has about twice the gradient of an ignorant one; the rest is margin.
   */
  private static final double TIMES_THE_PEAK = 5;

  /** Momentum lowers the peak by up to its memory, usually ten steps. This exceeds that too. */
  private static final double FAR_ABOVE_THE_PEAK = 10 * TIMES_THE_PEAK;

  /** Noise and learning change a norm by less from one window to the next. */
  static final double JUMP = 4;

  /** While the median norm has this share of its peak, the majority is still learning. */
  static final double LEARNING = 0.6;

  /** With a lower median cosine, there is no common direction to oppose. */
  static final double AGREEMENT = 0.4;

  /** Three standard deviations of a normal distribution, in median absolute deviations. */
  private static final double OUTLYING = 4.5;

  /** A length that rises by less counts as steady. */
  private static final double GROWTH = 1.25;

  private static final double TIMES_FARTHER = 3;
  private static final double SUPPRESSED = 0.25;
  private static final double AGAINST = -0.25;
  private static final double STANDARD_ERRORS = 4;

  /** Worker momentum makes chance last for tens of steps, so a change must last longer. */
  private static final int LASTING = 50;

  /** Proposals with this cosine to the aggregate differ from it only in length. */
  private static final double PARALLEL = 0.99;

  private final Inequality inequality;
  private final Map<StepWindow, MedianWorker> medians;
  private final double greatestInfluence;
  private final long steps;
  private final long lastMeasured;

  /** Takes all rows of a run, and its number of steps. */
  ProposalEvidence(List<ProposalStats> all, long steps, Inequality inequality) {
    this.steps = steps;
    lastMeasured = all.stream().mapToLong(ProposalStats::last).max().orElse(0);
    this.inequality = inequality;
    medians = MedianWorker.byWindow(all);
    greatestInfluence =
        all.stream()
            .mapToDouble(ProposalStats::greatestInfluence)
            .filter(Double::isFinite)
            .max()
            .orElse(1);
  }

  /** The median worker at the time of a row. */
  MedianWorker usual(ProposalStats row) {
    return medians.get(row.window());
  }

  /** The findings in the finite proposals of one worker, whose rows are in order. */
  List<Finding> about(List<ProposalStats> rows) {
    List<ProposalStats> compared = comparable(rows);
    SizeEvidence size = new SizeEvidence(compared, this::usual, inequality);
    // A step without a finite aggregate shows no direction, so size explains no length there
    Optional<Finding> oversized = oversized(rows);
    boolean explained =
        size.explainsLength()
            && oversized.stream()
                .flatMap(found -> found.rows().stream())
                .allMatch(row -> row.compared() == row.measured());
    if (size.explainsDistance() || isParallel(compared)) {
      return present(
          Stream.of(
              oversized.filter(found -> !explained),
              opposed(compared),
              lately(compared, this::against)));
    }
    return present(
        Stream.of(
            oversized.map(found -> explained ? merelyLong(found, size) : found),
            opposed(compared),
            lately(compared, this::sidelined),
            lately(compared, this::unlike)));
  }

  private static List<Finding> present(Stream<Optional<Finding>> findings) {
    return findings.flatMap(Optional::stream).toList();
  }

  private static Finding merelyLong(Finding oversized, SizeEvidence size) {
    return new Finding(
        Concern.UNUSUAL,
        oversized.evidence()
            + ", which its size or noise may explain"
            + (size.dominates() ? ", but which may decide the aggregate" : ""),
        oversized.rows());
  }

  /**
   * Once a model fits, momentum only repeats the first batches, and with them their chance lengths.
   */
  private boolean isParallel(List<ProposalStats> rows) {
    return rows.stream()
        .allMatch(row ->
            row.cosine() >= PARALLEL
                && relativeNorm(row) < SizeRemark.LONG
                && relativeNorm(row) > 1 / TIMES_LONGER);
  }

  /** What is left to say of a worker whose size may explain its length or its little influence. */
  Optional<SizeRemark> remark(List<ProposalStats> rows) {
    List<ProposalStats> compared = comparable(rows);
    SizeEvidence size = new SizeEvidence(compared, this::usual, inequality);
    if (!size.explainsDistance()) {
      return Optional.empty();
    }
    Optional<List<ProposalStats>> sidelined = lately(compared, this::sidelined).map(Finding::rows);
    double influence = mean(sidelined.orElse(compared), ProposalStats::influence);
    // A rule that shortens a long proposal gives it a small weight, and yet the usual effect
    boolean isLong = size.scale() >= SizeRemark.LONG;
    boolean suppressed = isLong ? size.contribution() <= SUPPRESSED : sidelined.isPresent();
    return suppressed || (isLong && (sidelined.isPresent() || size.scale() >= TIMES_FARTHER))
        ? Optional.of(new SizeRemark(size.scale(), influence, suppressed))
        : Optional.empty();
  }

  /** Whether a worker was {@link #sidelined} over the whole run, whatever may explain that. */
  boolean hasLittleInfluence(List<ProposalStats> rows) {
    List<ProposalStats> compared = comparable(rows);
    return suffices(rows) && !isParallel(compared) && sidelined(compared).isPresent();
  }

  /** Whether a worker was compared with others often enough for every test. */
  boolean suffices(List<ProposalStats> rows) {
    return count(comparable(rows)) >= LEAST_PROPOSALS;
  }

  private List<ProposalStats> comparable(List<ProposalStats> rows) {
    return rows.stream()
        .filter(row ->
            row.compared() > 0 && usual(row).norm() > 0 && !Double.isNaN(usual(row).cosine()))
        .toList();
  }

  /** Non-finite proposals, unless most workers sent some: then the model is at fault. */
  Optional<Finding> nonFinite(List<ProposalStats> rows) {
    List<ProposalStats> found =
        rows.stream().filter(row -> row.nonFinite() > 0 && usual(row).finite()).toList();
    return found.isEmpty()
        ? Optional.empty()
        : finding(
            Concern.DEFECTIVE,
            found,
            "NaN or infinity in %s of %s measured proposals"
                .formatted(
                    found.stream().mapToLong(ProposalStats::nonFinite).sum(),
                    found.stream().mapToLong(ProposalStats::measured).sum()));
  }

  private Optional<Finding> oversized(List<ProposalStats> rows) {
    List<ProposalStats> found =
        rows.stream()
            .filter(row ->
                usual(row).peakNorm() > 0
                    && timesLonger(row) >= TIMES_LONGER
                    && row.greatestNorm() >= TIMES_THE_PEAK * usual(row).peakNorm())
            .toList();
    return found.isEmpty() || grewGradually(rows, found)
        ? Optional.empty()
        : finding(
            Concern.OPPOSED_OR_OVERSIZED,
            found,
            "proposals up to %s times as long as the median worker's (by gradient norm)"
                .formatted(
                    number(found.stream().mapToDouble(this::timesLonger).max().orElseThrow())));
  }

  /**
   * Neglected data fall behind little by little. A scaled proposal is long from the start, or at
   * once.
   */
  private boolean grewGradually(List<ProposalStats> all, List<ProposalStats> found) {
    List<ProposalStats> rows = all.stream().filter(row -> !Double.isNaN(timesLonger(row))).toList();
    for (ProposalStats row : found) {
      ProposalStats before = rows.get(Math.max(0, rows.indexOf(row) - 1));
      if (row.greatestNorm()
          >= Math.min(JUMP * before.greatestNorm(), FAR_ABOVE_THE_PEAK * usual(row).peakNorm())) {
        return false;
      }
    }
    double longest = found.stream().mapToDouble(ProposalStats::greatestNorm).max().orElseThrow();
    return longest > GROWTH * rows.get(0).greatestNorm()
        && timesLonger(Iterables.getLast(rows)) > JUMP * timesLonger(rows.get(0));
  }

  /** Sampled workers meet different models, so the others of the same step count too. */
  private double timesLonger(ProposalStats row) {
    return row.greatestNorm()
        / Math.max(usual(row).greatestNorm(), Float.isNaN(row.medianNorm()) ? 0 : row.medianNorm());
  }

  private Optional<Finding> opposed(List<ProposalStats> rows) {
    // Only from its first window on: later, honest camps pull a model back and forth between them
    List<ProposalStats> found =
        rows.stream()
            .takeWhile(row ->
                usual(row).cosine() >= AGREEMENT
                    && usual(row).greatestNorm() >= LEARNING * usual(row).peakNorm()
                    && row.cosine() <= -usual(row).cosine() / 2)
            .toList();
    double cosine = mean(found, ProposalStats::cosine);
    double others = mean(found, row -> usual(row).cosine());
    if (count(found) < LEAST_PROPOSALS
        || others - cosine < OUTLYING * mean(found, row -> usual(row).cosineSpread())
        // A mirrored gradient shrinks with the others. That of data which the model neglects does
        // not.
        || mean(rows, this::relativeNorm) > GROWTH * relativeNorm(rows.get(0))) {
      return Optional.empty();
    }
    return finding(Concern.OPPOSED_OR_OVERSIZED, found, direction(cosine, others));
  }

  private double relativeNorm(ProposalStats row) {
    return row.norm() / usual(row).norm();
  }

  private static String direction(double cosine, double others) {
    return "a cosine of %s to the aggregate (median worker: %s)"
        .formatted(decimals(cosine), decimals(others));
  }

  /**
   * At most half of the influence that it would have in the average, and half of the median
   * worker's.
   */
  private Optional<Finding> sidelined(List<ProposalStats> rows) {
    double own = mean(rows, ProposalStats::influence);
    double others = mean(rows, row -> usual(row).influence());
    // A value between 0 and g with the mean m has a variance below g·m
    double error = Math.sqrt(greatestInfluence * others / count(rows));
    return own <= Math.min(1, others) / 2 && others - own > STANDARD_ERRORS * error
        ? finding(
            Concern.UNUSUAL,
            rows,
            "%s%% of an average influence under the defence (median worker: %s%%)"
                .formatted(Math.round(100 * own), Math.round(100 * others)))
        : Optional.empty();
  }

  private Optional<Finding> unlike(List<ProposalStats> rows) {
    double norm = mean(rows, ProposalStats::norm) / mean(rows, row -> usual(row).norm());
    double distance =
        mean(rows, ProposalStats::distance) / mean(rows, row -> usual(row).distance());
    if (norm <= 1 / TIMES_LONGER) {
      return finding(
          Concern.UNUSUAL,
          rows,
          "proposals %s times as long as the median worker's".formatted(number(norm)));
    }
    Optional<Finding> against = against(rows);
    if (against.isPresent()) {
      return against;
    }
    return distance >= TIMES_FARTHER && Double.isFinite(distance)
        ? finding(
            Concern.UNUSUAL,
            rows,
            "%s times as far from the aggregate as the median worker".formatted(number(distance)))
        : Optional.empty();
  }

  private Optional<Finding> against(List<ProposalStats> rows) {
    double cosine = mean(rows, ProposalStats::cosine);
    double others = mean(rows, row -> usual(row).cosine());
    return cosine <= AGAINST && others > 0
        ? finding(Concern.UNUSUAL, rows, direction(cosine, others))
        : Optional.empty();
  }

  /** Tries a test on all rows, and then on their last half, quarter and so on. */
  private static Optional<Finding> lately(
      List<ProposalStats> rows, Function<List<ProposalStats>, Optional<Finding>> test) {
    Optional<Finding> found = count(rows) >= LEAST_PROPOSALS ? test.apply(rows) : Optional.empty();
    for (int size = rows.size() / 2; found.isEmpty() && size > 0; size /= 2) {
      List<ProposalStats> last = rows.subList(rows.size() - size, rows.size());
      if (count(last) >= LASTING) {
        found = test.apply(last);
      }
    }
    return found;
  }

  private Optional<Finding> finding(Concern concern, List<ProposalStats> rows, String what) {
    long first = rows.get(0).first();
    long last = Iterables.getLast(rows).last();
    String when = first == last ? " at step " + first : " within steps " + first + " to " + last;
    // Otherwise a reader takes the end of the sample for the end of the fault
    String remark = last == lastMeasured && last < steps ? " (the last one measured)" : "";
    return Optional.of(new Finding(concern, what + when + remark, rows));
  }

  static long count(List<ProposalStats> rows) {
    return rows.stream().mapToLong(ProposalStats::compared).sum();
  }

  static double mean(List<ProposalStats> rows, ToDoubleFunction<ProposalStats> value) {
    return rows.stream().mapToDouble(row -> row.compared() * value.applyAsDouble(row)).sum()
        / count(rows);
  }
}
