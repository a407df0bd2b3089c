package dev.garrison.results.scores;

import dev.garrison.core.DataShape;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.votes.VoteScores;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The scores of a model: their names, and which direction is better. */
public enum Metric {
  /** The share of right answers. */
  ACCURACY("accuracy", "Accuracy"),
  /** The mean loss of the model's objective. It has no baseline. */
  LOSS("loss", "Loss"),
  /** The mean recall of the classes that occur. */
  BALANCED_ACCURACY("balanced-accuracy", "Balanced accuracy"),
  /** The area under the ROC curve; with more than two classes, the mean of one against the rest. */
  AUC("auc", "AUC"),
  /** The mean precision at the positive examples' thresholds, averaged like {@link #AUC}. */
  AVERAGE_PRECISION("average-precision", "Average precision"),
  /** The least recall of a class that occurs. */
  WORST_RECALL("worst-recall", "Worst recall"),
  /** The root of the mean squared error, in the label's units. */
  RMSE("rmse", "RMSE"),
  /** The share of the label's variance that the model explains. */
  R2("r2", "R²");

  static final String RECALL = "recall-";
  static final String PRECISION = "precision-";

  private final String label;
  private final String title;

  Metric(String label, String title) {
    this.label = label;
    this.title = title;
  }

  /** The metric with this key or label. */
  public static Optional<Metric> find(String name) {
    return Stream.of(values())
        .filter(one -> one.key().equals(name) || one.label.equals(name))
        .findFirst();
  }

  /** The labels of all metrics. */
  public static List<String> labels() {
    return Stream.of(values()).map(Metric::label).toList();
  }

  /** Whether a key has the form of one class's recall or precision. */
  public static boolean isOfClass(String key) {
    return key.startsWith(RECALL) || key.startsWith(PRECISION);
  }

  /** The direction of any key of an evaluation, whatever its prefixes. */
  public static boolean isHigherBetter(String key) {
    String bare =
        key.replaceFirst(
            "^(validation-)?(baseline-|worst-site-|(worst|mean)-worker-|unsuspected-)?", "");
    return find(bare)
        .map(Metric::higherIsBetter)
        .orElse(
            !Set.of(
                    EvaluationLine.ATTACK_SUCCESS,
                    Scores.USELESS,
                    Scores.EPSILON,
                    VoteScores.CEILING,
                    VoteScores.RMSE)
                .contains(bare));
  }

  /** Its name in evaluations and in the result line. */
  public String key() {
    return this == ACCURACY ? EvaluationLine.ACCURACY : label;
  }

  /** Its name in options and messages. */
  public String label() {
    return label;
  }

  /** Its name in a heading. */
  public String title() {
    return title;
  }

  /**
   * The key of the constant answer's score. Scripts that search for top1-X-acc must not find it.
   */
  public String baselineKey() {
    return "baseline-" + label;
  }

  /** The key of the worst score among rehearsed sites. */
  public String worstSiteKey() {
    return "worst-site-" + label;
  }

  /** Whether a greater value means a better model. */
  public boolean higherIsBetter() {
    return this != LOSS && this != RMSE;
  }

  /** Whether examples of this shape can have the score. */
  public boolean fits(DataShape shape) {
    return switch (this) {
      case LOSS -> true;
      case ACCURACY -> shape.isClassification();
      case RMSE, R2 -> !shape.isClassification() && shape.targets() == 1;
      default -> shape.isClassification() && shape.targets() == 1;
    };
  }

  /** A value with four decimals; with six digits if it is huge or in the label's units. */
  public String format(double value) {
    return String.format(
        Locale.ROOT, this == RMSE || Math.abs(value) >= 1e6 ? "%.6g" : "%.4f", value);
  }
}
