package dev.garrison.data.sources;

import com.google.common.base.Suppliers;
import com.google.common.math.Stats;
import dev.garrison.data.statistics.Indices;
import dev.garrison.data.statistics.Medians;
import dev.garrison.experiments.Dataset;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Tells random labels from those that follow a level or a season of their own, like the sales of a
 * shop without a holiday rush. Labels are not random if a model that knows their source predicts
 * them as well as the median source's, or if they clearly follow their own rows' inputs. Not
 * thread-safe.
 *
 * <p>Such a model gives each source its own level and slope, so its squared error is Var(y) (1 −
 * r²). Here r is the agreement of the labels with the other sources' model, or with a
 * cross-validated fit to the source's own rows if that is higher.
 */
final class OwnPatterns {
  /** The median is taken over at most this many sources, since each needs a fit. */
  private static final int MAX_VOTERS = 15;

  private final Dataset data;
  private final int[][] rows;
  private final SourceJudge judge;
  private final RareRows rare;
  private final int[] voters;
  private final Supplier<Double> medianError;

  OwnPatterns(Dataset data, int[][] rows, SourceJudge judge, RareRows rare, IntPredicate trusted) {
    this.data = data;
    this.rows = rows;
    this.judge = judge;
    this.rare = rare;
    IntPredicate judged = source -> rows[source].length >= AgreementCheck.MIN_ROWS;
    IntStream candidates = IntStream.range(0, rows.length).filter(trusted.and(judged));
    int[] large = Indices.sorted(candidates, source -> error(source, 0));
    // Evenly spaced ranks have about the same median as all
    int count = Math.min(MAX_VOTERS, large.length);
    voters =
        IntStream.range(0, count)
            .map(k -> large[(2 * k + 1) * large.length / (2 * count)])
            .toArray();
    medianError =
        Suppliers.memoize(() ->
            Medians.of(
                IntStream.of(voters).mapToDouble(voter -> error(voter, ownAgreement(voter)))));
  }

  /** Replaces a finding of random labels if they are predictable. */
  Evidence explain(Evidence found, int source, CoRaters coRaters) {
    if (found.diagnosis() != Diagnosis.RANDOM_LABELS || voters.length < 2) {
      return found;
    }
    double ownAgreement = ownAgreement(source);
    LabelStatistics labels = judge.labels(source);
    boolean poorRater = data.shape().isClassification() && coRaters.contradict(source);
    if (poorRater && isAsLowAsUsual(labels.labelVariance())) {
      // Its answers are predictable only since they hardly vary
      return Evidence.of(
          Diagnosis.CONSTANT_LABELS,
          found.strength(),
          "its labels are nearly constant: %.0f%% are one class, whatever its co-raters say",
          100.0 * labels.modeRows() / labels.rows());
    }
    // A large hotel has larger errors than the median one, however clear its own season is
    double usualAgreement =
        Medians.of(IntStream.of(voters).mapToDouble(voter -> judge.labels(voter).agreement()));
    boolean hasOwnPattern = !poorRater && ownAgreement > Math.max(0, usualAgreement / 2);
    if (!hasOwnPattern && !isAsLowAsUsual(error(source, ownAgreement))) {
      return found;
    }
    return new Evidence(
        Diagnosis.DIFFERS,
        found.strength(),
        "its labels do not follow the other sources' pattern, but a model that knows their source predicts them");
  }

  private boolean isAsLowAsUsual(double error) {
    // The voters' own fits can only lower the median, so most random labels need none of them
    double bound = Medians.of(IntStream.of(voters).mapToDouble(voter -> error(voter, 0)));
    return error <= bound && error <= medianError.get();
  }

  /** Returns the agreement with a fit to the source's own rows, or 0 if chance explains it. */
  private double ownAgreement(int source) {
    double signal = rare.signal(rows[source]);
    int sampled = Math.min(rows[source].length, NumericColumns.MAX_ROWS);
    return signal > Spread.threshold(1) ? signal / Math.sqrt(sampled) : 0;
  }

  /** Takes the agreement with a fit to the source's own rows. */
  private double error(int source, double ownAgreement) {
    LabelStatistics labels = judge.labels(source);
    // The statistics of a regression are on a scale that shrinks far-off values
    double variance =
        data.shape().isClassification()
            ? labels.labelVariance()
            : Stats.of(IntStream.of(rows[source]).mapToDouble(data::target)).populationVariance();
    return variance * (1 - Spread.square(Math.max(ownAgreement, labels.agreement())));
  }
}
