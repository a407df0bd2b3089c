package dev.garrison.results.scores;

import com.google.common.base.CharMatcher;
import dev.garrison.core.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether a model is useless, since it beats no constant answer, or has no clear lead and
 * never predicts a class. Also decides whether its scores are in doubt.
 */
final class Verdict {
  /** A lead of fewer standard errors may be chance. */
  private static final double STANDARD_ERRORS = 2;

  private static final int NAMES_SHOWN = 3;

  /** Fewer groups, such as two hospitals, can hardly prove any lead, so they only raise a doubt. */
  private static final int ENOUGH_GROUPS = 10;

  /** An accuracy or R². */
  private static final double NEARLY_PERFECT = 0.99;

  /** Such an accuracy must also leave only this share of a constant answer's mistakes. */
  private static final double MISTAKES_LEFT = 0.25;

  private final Scores scores;
  private final Metric metric;
  private final double value;

  /** NaN if it is unknown, so that no comparison holds. */
  private final double baseline;

  private final List<ClassScores.Score> present;

  Verdict(Scores scores) {
    this.scores = scores;
    metric = scores.value(Metric.ACCURACY).isPresent() ? Metric.ACCURACY : Metric.RMSE;
    value = scores.value(metric).orElse(Double.NaN);
    baseline = scores.baseline(metric).orElse(Double.NaN);
    present = scores.classes().stream().filter(one -> one.examples() > 0).toList();
  }

  /** A class's name within one line of a message. */
  static String quoted(String name) {
    return '"' + CharMatcher.javaIsoControl().replaceFrom(name, ' ') + '"';
  }

  List<String> useless() {
    if (!Double.isFinite(scores.value(Metric.LOSS).orElse(0))) {
      return List.of("its loss is not finite");
    }
    List<String> reasons = new ArrayList<>();
    long independent = scores.groups() < ENOUGH_GROUPS ? scores.examples() : scores.groups();
    if (leadsInAccuracy(independent) || (!trails() && beatsGuessing(independent))) {
      return List.of();
    }
    // Class weights trade accuracy for the rare classes' recall, which is no failure
    if (trails() && !hasOneLabel() && !beatsGuessing(independent)) {
      reasons.add(comparison());
    }
    classes(one -> one.predicted() == 0)
        .ifPresent(names -> reasons.add("it never predicts " + names));
    return reasons;
  }

  List<String> doubts() {
    if (!useless().isEmpty()) {
      return List.of();
    }
    if (hasOneLabel()) {
      return List.of(
          "all test examples have the same label, so no model can beat a constant answer; test on more examples");
    }
    List<String> doubts = new ArrayList<>();
    if (trails()) {
      doubts.add("the model is ahead in balanced accuracy, but " + comparison());
    }
    if (!present.isEmpty() && !beatsGuessing(scores.groups())) {
      doubts.add(
          "on %s test examples%s, the model's lead over a constant answer may be chance"
              .formatted(
                  scores.examples(),
                  scores.groups() < scores.examples() ? " in " + scores.groups() + " groups" : ""));
    }
    classes(one -> one.correct() == 0)
        .ifPresent(names -> doubts.add("the model finds no example of " + names));
    return doubts;
  }

  Optional<String> nearlyPerfect() {
    Metric shown = metric == Metric.ACCURACY ? metric : Metric.R2;
    double score = scores.value(shown).orElse(Double.NaN);
    return score >= NEARLY_PERFECT
            && !hasOneLabel()
            && (shown == Metric.R2 || 1 - score <= MISTAKES_LEFT * (1 - baseline))
        ? Optional.of(
            "the %s of %s is nearly perfect, which is rare for real data; check that the label is not computed from the inputs, that each input is known before the label, and that test rows are not copies or neighbours of training rows"
                .formatted(shown.label(), shown.format(score)))
        : Optional.empty();
  }

  private boolean trails() {
    return metric.higherIsBetter() ? value <= baseline : value >= baseline;
  }

  /** Whether the accuracy is clearly above a constant answer's, whose variance is binomial. */
  private boolean leadsInAccuracy(long independent) {
    return metric == Metric.ACCURACY
        && value - baseline > STANDARD_ERRORS * Math.sqrt(baseline * (1 - baseline) / independent);
  }

  private boolean hasOneLabel() {
    return baseline == (metric.higherIsBetter() ? 1 : 0);
  }

  /**
   * Whether the balanced accuracy is clearly above a constant answer's. A model that guesses class
   * k with probability q has a recall of variance q (1 − q) / n on that class's n examples. The
   * examples of a group count as one.
   */
  private boolean beatsGuessing(long groups) {
    double recalls = 0;
    double variance = 0;
    for (ClassScores.Score one : present) {
      double q = (double) one.predicted() / scores.examples();
      recalls += one.recall();
      variance += q * (1 - q) / one.examples();
    }
    return recalls - 1
        > STANDARD_ERRORS * Math.sqrt(variance * ((double) scores.examples() / groups));
  }

  private String comparison() {
    return "its %s of %s does not beat the %s of always answering %s"
        .formatted(
            metric.label(), metric.format(value), metric.format(baseline), scores.constant());
  }

  private Optional<String> classes(Predicate<ClassScores.Score> condition) {
    List<ClassScores.Score> some = present.stream().filter(condition).toList();
    if (some.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "the %s %s (%s of %s examples)"
            .formatted(
                some.size() == 1 ? "class" : "classes",
                Phrases.firstFew(some, NAMES_SHOWN, one -> quoted(one.name())),
                some.stream().mapToLong(ClassScores.Score::examples).sum(),
                scores.examples()));
  }
}
