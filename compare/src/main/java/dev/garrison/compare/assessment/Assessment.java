package dev.garrison.compare.assessment;

import com.google.common.collect.ImmutableMap;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.ClassScores;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What comparisons of defences need to know of one trained model.
 *
 * @param scores by their keys in evaluations; an undefined one is absent
 * @param constants the constant answer's scores, by the same keys
 * @param worstClass the class with the least recall; empty if there are no classes
 * @param useless a clause for each reason; none for a useful model
 * @param sites the same on each rehearsed site's test examples, by the site's name
 */
public record Assessment(
    long examples,
    Map<String, Double> scores,
    Map<String, Double> constants,
    String worstClass,
    List<String> useless,
    Map<String, Assessment> sites) {
  /** That of a run that diverged, which has the worst value of every score. */
  public static final Assessment DIVERGED = of(Map.of());

  /** Copies the collections. */
  public Assessment {
    scores = ImmutableMap.copyOf(scores);
    constants = ImmutableMap.copyOf(constants);

    useless = List.copyOf(useless);
    sites = ImmutableMap.copyOf(sites);
  }

  /** That of a model of which only some scores are known. */
  public static Assessment of(Map<String, Double> scores) {
    return new Assessment(0, scores, Map.of(), "", List.of(), Map.of());
  }

  /** Reads a finished run's scores on its validation examples, or else on its test examples. */
  public static Assessment read(Path folder, Map<String, Double> finalScores, boolean validation) {
    Map<String, Double> scores = new LinkedHashMap<>();
    String prefix = validation ? EvaluationLine.VALIDATION : "";
    finalScores.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        scores.put(key.substring(prefix.length()), value);
      }
    });
    Optional<Scorecard> card = Scorecard.read(folder);
    Optional<Scores> own = card.flatMap(validation ? Scorecard::validation : Scorecard::test);
    if (own.isEmpty()) {
      return of(scores);
    }
    Map<String, Assessment> sites = new LinkedHashMap<>();
    for (Scorecard.Site site : card.get().sites()) {
      Map<String, Double> all = new LinkedHashMap<>(site.scores().values());
      all.putAll(site.scores().named());
      all.values().removeIf(value -> !Double.isFinite(value));
      // Tables put the name in parentheses of their own
      sites.put(site.name().replaceFirst(" \\((.*)\\)$", ": $1"), of(all, site.scores(), Map.of()));
    }
    return of(scores, own.get(), sites);
  }

  private static Assessment of(
      Map<String, Double> scores, Scores own, Map<String, Assessment> sites) {
    return new Assessment(
        own.examples(),
        scores,
        constants(own),
        own.worstClass().map(ClassScores.Score::name).orElse(""),
        own.useless(),
        sites);
  }

  private static Map<String, Double> constants(Scores own) {
    Map<String, Double> constants = new LinkedHashMap<>();
    for (Metric metric : Metric.values()) {
      own.baseline(metric).ifPresent(value -> constants.put(metric.key(), value));
    }
    constants.putAll(own.classBaselines());
    return constants;
  }

  /**
   * The model's score; NaN if it is undefined. Python has checked the name of a user's own score,
   * so that is absent only if it was not finite, which counts as the worst.
   */
  public double value(Criterion metric) {
    double value = scores.getOrDefault(metric.key(), Double.NaN);
    return equals(DIVERGED) || (metric.isOwn() && !Double.isFinite(value)) ? metric.worst() : value;
  }

  /** The model's score; refuses {@code --metric} if it is undefined. */
  public double required(Criterion metric) {
    if (Double.isNaN(value(metric))) {
      throw metric.absent(scores.keySet());
    }
    return value(metric);
  }

  /** The constant answer's score on the same examples; NaN if it is unknown. */
  public double constant(Criterion metric) {
    Criterion plain = metric.atSite();
    if (!metric.isOfWorstSite()) {
      return constants.getOrDefault(plain.key(), Double.NaN);
    }
    return sites.values().stream()
        .filter(site -> !Double.isNaN(site.value(plain)))
        .min(Comparator.comparingDouble(site -> plain.sign() * site.value(plain)))
        .map(site -> site.constant(plain))
        .orElse(Double.NaN);
  }
}
