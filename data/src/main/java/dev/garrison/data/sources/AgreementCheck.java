package dev.garrison.data.sources;

import com.google.common.primitives.Doubles;
import dev.garrison.data.statistics.Medians;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Finds labels that are random or reversed. It tests a source's {@link LabelStatistics#agreement}
 * on Fisher's scale, against what an honest source with equally varied cases would have. Immutable.
 */
final class AgreementCheck {
  static final int MIN_ROWS = 10;

  /** Below this typical agreement, the inputs say too little about the label to judge anybody. */
  private static final double MIN_AGREEMENT = 0.1;

  /** A source's vote on the typical values grows with its rows up to this number. */
  private static final int FULL_VOTE = 50;

  /** Fewer sources than this have no majority against one of them. */
  static final int MIN_VOTERS = 3;

  private final boolean classes;
  private final double typical;
  private final double predictionVariance;
  private final double labelVariance;
  private final double between;
  private final double threshold;
  private final boolean enoughSources;

  /** Takes the typical values from the trusted sources, and allows for testing so many. */
  AgreementCheck(List<LabelStatistics> trusted, boolean classes, int tests) {
    this.classes = classes;
    List<LabelStatistics> voters = voters(trusted);
    enoughSources = voters.size() >= 2;
    typical = median(voters, LabelStatistics::agreement);
    predictionVariance = median(voters, LabelStatistics::predictionVariance);
    labelVariance = median(voters, LabelStatistics::labelVariance);
    between =
        Spread.of(
                voters,
                own ->
                    new Spread.Estimate(
                        fisher(own.agreement()) - fisher(expected(own)), error(own)))
            .deviation();
    threshold = Spread.threshold(tests);
  }

  /**
   * Returns the sources that are large enough, and pools of the small ones if those are too few for
   * a majority.
   */
  private static List<LabelStatistics> voters(List<LabelStatistics> trusted) {
    Predicate<LabelStatistics> large = own -> own.effectiveRows() >= MIN_ROWS;
    List<LabelStatistics> pools =
        trusted.stream().filter(large).count() < MIN_VOTERS
            ? SmallSourcePools.of(trusted, FULL_VOTE)
            : List.of();
    return Stream.concat(trusted.stream(), pools.stream()).filter(large).toList();
  }

  private static double median(
      List<LabelStatistics> voters, ToDoubleFunction<LabelStatistics> value) {
    return Medians.of(
        voters.stream()
            .flatMapToDouble(own ->
                DoubleStream.generate(() -> value.applyAsDouble(own))
                    .limit(Math.min(FULL_VOTE, own.effectiveRows()) / MIN_ROWS)));
  }

  /** Returns whether the sources predict each other's labels at all. */
  boolean isPossible() {
    return enoughSources && typical >= MIN_AGREEMENT;
  }

  /** Corrects the typical agreement for a narrow range of cases, and for rarer classes. */
  private double expected(LabelStatistics own) {
    if (!isPossible()) {
      return 0;
    }
    double range =
        Math.min(1, own.predictionVariance() / predictionVariance)
            * (classes ? Math.min(1, own.labelVariance() / labelVariance) : 1);
    double explained = Math.min(0.99, typical * typical);
    return Math.sqrt(explained * range / (1 - explained + explained * range));
  }

  /** Returns the number of equally common classes that would vary as much, less one. */
  private double freedom(LabelStatistics own) {
    return classes ? Math.max(1, own.labelVariance() / (1 - own.labelVariance())) : 1;
  }

  private double error(LabelStatistics own) {
    return Math.sqrt(Math.max(0.5, 1 / freedom(own)) / Math.max(1, own.effectiveRows() - 3));
  }

  private static double fisher(double correlation) {
    double r = Doubles.constrainToRange(correlation, -0.95, 0.95);
    return StrictMath.log((1 + r) / (1 - r)) / 2;
  }

  Evidence about(LabelStatistics own) {
    if (own.rows() < MIN_ROWS) {
      return Evidence.of(Diagnosis.TOO_SMALL, 0, "it has fewer than %d training rows", MIN_ROWS);
    } else if (!isPossible()) {
      return Evidence.of(
          Diagnosis.NOT_JUDGED,
          0,
          "the sources do not predict each other's labels well enough to check them");
    }
    double actual = own.agreement();
    double expected = expected(own);
    double error = error(own);
    double deviation = StrictMath.hypot(error, Math.max(between, 0.1 * fisher(expected)));
    double strength = (fisher(expected) - fisher(actual)) / deviation;
    String figures =
        String.format(
            Locale.ROOT,
            "their agreement with predictions from other sources is %.2f, where %.2f is expected",
            actual,
            expected);
    // If even a full reversal would not stand out, chance explains a low agreement about as well
    boolean detectable = 2 * fisher(expected) > threshold * deviation;
    if (strength > threshold && expected >= MIN_AGREEMENT && detectable) {
      // A short series of real values can run against the common trend by chance
      if ((!classes && own.rows() < 2 * MIN_ROWS)
          || actual > expected / 3
          || fisher(actual) + 1.5 * error > fisher(expected / 2)) {
        return new Evidence(
            Diagnosis.DIFFERS,
            strength,
            "its cases are harder, or some labels are wrong: " + figures);
      }
      // They are swapped only if reversing them would confirm them
      return -actual * freedom(own) > expected / 2
              && fisher(actual) < -2 / Math.sqrt(freedom(own) * (double) own.effectiveRows())
          ? new Evidence(
              Diagnosis.SWAPPED_LABELS,
              strength,
              "its labels look " + (classes ? "swapped: " : "reversed: ") + figures)
          : new Evidence(Diagnosis.RANDOM_LABELS, strength, "its labels look random: " + figures);
    } else if (fisher(actual) > 2 * error && actual > expected / 2) {
      return new Evidence(
          Diagnosis.CONSISTENT, strength, "its labels follow the inputs: " + figures);
    }
    // The lack of a finding clears nobody. More rows would help only where chance is the obstacle
    boolean small = fisher(typical) * Math.sqrt((double) own.rows()) < 2 * threshold;
    return new Evidence(
        small ? Diagnosis.TOO_SMALL : Diagnosis.NOT_JUDGED,
        strength,
        "its labels can be neither confirmed nor faulted: " + figures);
  }
}
