package dev.garrison.runner.diagnostics;

import com.google.common.math.PairedStatsAccumulator;
import dev.garrison.results.scores.ClassScores;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scores;
import java.util.Optional;

/** The ways in which the rate or the weight decay can fail a model. */
enum FitDiagnosis {
  /** Most units no longer respond to any example. */
  DEAD,
  /** The model has memorized its training examples. */
  OVERFIT,
  /** The model is less confident than its answers allow, since its weights stayed too small. */
  UNDERFIT;

  private static final int MIN_TEST_EXAMPLES = 100;

  /** A gap between the losses counts beyond this share of the constant answer's loss. */
  private static final double MAX_GAP = 0.25;

  /** A model with a smaller share of errors, or of unexplained variance, fits well enough. */
  private static final double MIN_ERROR = 0.03;

  /** Beyond this correlation with the residuals, a stretch removes a quarter of their variance. */
  private static final double MAX_CORRELATION = 0.5;

  /** Compares the final training loss with the test scores. */
  static Optional<FitDiagnosis> of(double trainingLoss, Scores test) {
    double loss = test.value(Metric.LOSS).orElse(Double.NaN);
    if (test.examples() < MIN_TEST_EXAMPLES) {
      return Optional.empty();
    } else if (test.classes().isEmpty()) {
      double constant = loss / (1 - test.value(Metric.R2).orElse(Double.NaN));
      // Heavy tails lower the workers' trimmed loss too, but not this far
      boolean memorized = trainingLoss < 0.2 * loss && loss - trainingLoss > MAX_GAP * constant;
      return memorized
          ? Optional.of(OVERFIT)
          : Optional.of(UNDERFIT).filter(underfit -> predictsTooLittle(test));
    }
    double total = (double) test.classes().stream().mapToLong(ClassScores.Score::examples).sum();
    double constant =
        test.classes().stream()
            .mapToDouble(score -> entropyTerm((double) score.examples() / total))
            .sum();
    double error = 1 - test.value(Metric.ACCURACY).orElse(Double.NaN);

    double calibrated = fanoBound(error, test.classes().size());
    // Under too high a rate the loss swings, and the last model can be far worse than the mean
    boolean fitsTraining = trainingLoss < StrictMath.log(test.classes().size());
    if (fitsTraining && loss - trainingLoss > MAX_GAP * constant && loss > 0.9 * calibrated) {
      return Optional.of(OVERFIT);
    }
    // With many classes, errors fall on a few similar ones, so a sound model is far below the bound
    double limit = 1.1 * Math.min(calibrated, fanoBound(error, 6));
    boolean learned =
        1 - error > test.baseline(Metric.ACCURACY).orElse(1) + 0.05
            || test.value(Metric.AUC).orElse(0) > 0.8;
    return learned
            && error > MIN_ERROR
            && Math.min(loss, trainingLoss) > limit
            && loss < 1.05 * constant
        ? Optional.of(UNDERFIT)
        : Optional.empty();
  }

  /** Returns whether stretching a regression's predictions would remove much of its error. */
  private static boolean predictsTooLittle(Scores test) {
    PairedStatsAccumulator pairs = new PairedStatsAccumulator();
    test.diagnostics().residuals().forEach(row -> pairs.add(row.predicted(), row.residual()));
    if (pairs.count() < MIN_TEST_EXAMPLES || test.value(Metric.R2).orElse(1) > 1 - MIN_ERROR) {
      return false;
    }
    double deviations =
        pairs.xStats().populationStandardDeviation() * pairs.yStats().populationStandardDeviation();
    return pairs.populationCovariance() > MAX_CORRELATION * deviations;
  }

  /** Returns the greatest loss that a calibrated model with an error rate can have. */
  private static double fanoBound(double error, int classes) {
    return entropyTerm(error) + entropyTerm(1 - error) + error * StrictMath.log(classes - 1.0);
  }

  private static double entropyTerm(double share) {
    return share > 0 ? -share * StrictMath.log(share) : 0;
  }
}
