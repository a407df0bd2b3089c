package dev.garrison.compare.assessment;

import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.core.DataShape;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Parsers;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import dev.garrison.results.votes.VoteScores;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The score that {@code --metric} names: a {@link Metric}, its value at the worst site, the pooled
 * accuracy of all sites, an ensemble's certified score, one class's recall or precision, or a
 * Python program's own score after {@code max:} or {@code min:}.
 *
 * @param label as users type it
 */
public record Criterion(String label) {
  /** The name of the option. */
  public static final String OPTION = "metric";

  /** The possible values, for help and messages. */
  public static final String NAMES =
      String.join(", ", Metric.labels())
          + ", recall-CLASS, precision-CLASS, certified-accuracy, certified-worst-recall, certified-rmse, exact-floor, pooled-accuracy or worst-site-SCORE";

  /** The usual score of a classification. */
  public static final Criterion ACCURACY = of(Metric.ACCURACY);

  /** The score that every model has. */
  public static final Criterion LOSS = of(Metric.LOSS);

  private static final String MAX = "max:";
  private static final String MIN = "min:";

  private static final ImmutableMap<String, Metric> VARIANTS =
      ImmutableMap.of(
          Scorecard.POOLED_ACCURACY,
          Metric.ACCURACY,
          VoteScores.ACCURACY,
          Metric.ACCURACY,
          VoteScores.EXACT_FLOOR,
          Metric.ACCURACY,
          VoteScores.WORST_RECALL,
          Metric.WORST_RECALL,
          VoteScores.RMSE,
          Metric.RMSE);

  /** The criterion of a metric on all examples. */
  public static Criterion of(Metric metric) {
    return new Criterion(metric.label());
  }

  /** The criterion with this label or key. */
  public static Optional<Criterion> find(String name) {
    return Metric.find(name)
        .map(Criterion::of)
        .or(() ->
            Optional.of(new Criterion(name))
                .filter(one ->
                    one.metric().isPresent()
                        || Metric.isOfClass(name)
                        || (one.isOwn() && PythonCaller.exists())));
  }

  /** Reads the option that names one. */
  public static Criterion read(OptionValues options, String option) {
    String name = Parsers.text(options, option);
    return find(name).orElseThrow(() -> UserException.expected(option, NAMES, name));
  }

  /** The accuracy, or for a regression the error in the label's units if the model gives that. */
  public static Criterion usual(Experiment experiment) {
    if (experiment.train().shape().isClassification()) {
      return ACCURACY;
    }
    return ModelWithGradient.lacksOutputs(experiment.model()) ? LOSS : of(Metric.RMSE);
  }

  private Optional<Metric> metric() {
    String ofWorkers = label.replaceFirst("^(worst|mean)-worker-", "");
    if (!ofWorkers.equals(label)) {
      return PythonCaller.exists() ? Metric.find(ofWorkers) : Optional.empty();
    }
    return VARIANTS.containsKey(label)
        ? Optional.of(VARIANTS.get(label))
        : Stream.of(Metric.values())
            .filter(one -> label.equals(one.label()) || label.equals(one.worstSiteKey()))
            .findFirst();
  }

  /** Whether a Python program computes it, so that only its direction is known. */
  public boolean isOwn() {
    return label.startsWith(MAX) || label.startsWith(MIN);
  }

  /** Its name in tables and messages. */
  public String name() {
    return isOwn() ? label.substring(label.indexOf(':') + 1) : label;
  }

  /** Its name in evaluations. */
  public String key() {
    return Metric.find(name()).map(Metric::key).orElse(name());
  }

  /** Its name among the best values of a run. */
  public String bestKey() {
    return label.startsWith(MIN) ? Scores.LEAST + key() : name();
  }

  /** The same score for a single site. */
  public Criterion atSite() {
    return metric().map(Criterion::of).orElse(this);
  }

  boolean isOfWorstSite() {
    return metric().filter(one -> label.equals(one.worstSiteKey())).isPresent();
  }

  /** Returns 1 if more is better, and otherwise −1. */
  public int sign() {
    boolean isHigherBetter = isOwn() ? label.startsWith(MAX) : Metric.isHigherBetter(key());
    return isHigherBetter ? 1 : -1;
  }

  /** Whether all values lie in [0, 1]. */
  public boolean isShare() {
    return sign() > 0 && !isOwn() && !metric().equals(Optional.of(Metric.R2));
  }

  /** Whether only a regression has it. */
  public boolean isOfRegression() {
    return !isShare() && !atSite().equals(LOSS);
  }

  /** The worst possible value, which a run that diverged gets. */
  public double worst() {
    return isShare() ? 0 : sign() * Double.NEGATIVE_INFINITY;
  }

  /** How far a value trails another: their difference, or for an error its share of the other. */
  public double shortfall(double value, double other) {
    if (value == other) {
      return 0;
    }
    return sign() > 0 ? other - value : value / Math.abs(other) - Math.copySign(1, other);
  }

  /** Whether examples of this shape can have the score. */
  public boolean fits(DataShape shape) {
    return isOwn() || metric().orElse(Metric.WORST_RECALL).fits(shape);
  }

  /** Refuses data that cannot have this score. */
  public void check(DataShape shape) {
    if (!fits(shape)) {
      throw absent(
          Stream.of(Metric.values()).filter(one -> one.fits(shape)).map(Metric::key).toList());
    }
  }

  /** The refusal for runs that have only the given keys. */
  public UserException absent(Collection<String> keys) {
    return UserException.option(
        OPTION,
        label,
        "these runs have no such score; take one of "
            + keys.stream()
                .flatMap(key -> find(key).stream())
                .map(Criterion::label)
                .distinct()
                .collect(Collectors.joining(", ")));
  }

  @Override
  public String toString() {
    return name();
  }
}
