package dev.garrison.runner.pages;

import com.google.common.collect.Lists;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.ClassScores;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The tables of a model's scores beside a constant answer's. */
final class ScoreTables {
  private ScoreTables() {}

  /** Adds a row for each score that has a baseline, from the keys of an evaluation. */
  static void overall(Html page, Map<String, Double> values, String constant) {
    boolean validated = values.containsKey(EvaluationLine.VALIDATION + Scores.USELESS);
    List<List<String>> rows = new ArrayList<>();
    for (Metric metric : Metric.values()) {
      if (values.containsKey(metric.baselineKey())) {
        boolean pooled = metric == Metric.ACCURACY && values.containsKey(Scorecard.POOLED_ACCURACY);
        rows.add(
            List.of(
                    metric.title(),
                    text(values, pooled ? Scorecard.POOLED_ACCURACY : metric.key(), metric),
                    text(values, metric.baselineKey(), metric),
                    text(values, EvaluationLine.VALIDATION + metric.key(), metric))
                .subList(0, validated ? 4 : 3));
      }
    }
    if (!rows.isEmpty()) {
      page.table(
          "Scores",
          List.of("score", "model", constant, "model on validation examples")
              .subList(0, validated ? 4 : 3),
          rows);
    }
  }

  /** Adds a row for each rehearsed site. */
  static void sites(Html page, List<Scorecard.Site> sites) {
    List<Metric> metrics =
        Stream.of(Metric.values())
            .filter(metric ->
                sites.stream().anyMatch(site -> site.scores().baseline(metric).isPresent()))
            .toList();
    if (metrics.isEmpty()) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    for (Scorecard.Site site : sites) {
      Map<String, Double> values = site.scores().values();
      List<String> row = Lists.newArrayList(site.name(), Long.toString(site.scores().examples()));
      for (Metric metric : metrics) {
        String baseline = " (" + text(values, metric.baselineKey(), metric) + ")";
        row.add(
            values.containsKey(metric.key()) ? text(values, metric.key(), metric) + baseline : "–");
      }
      rows.add(row);
    }
    page.table(
        "Scores per site",
        Stream.concat(Stream.of("site", "test examples"), metrics.stream().map(Metric::label))
            .toList(),
        rows);
    page.note("In parentheses is the score of the best constant answer for that site.");
  }

  private static String text(Map<String, Double> values, String key, Metric metric) {
    return values.containsKey(key) ? metric.format(values.get(key)) : "–";
  }

  /** Adds the scores per class, of which a regression has none. */
  static void addClasses(Html page, List<ClassScores.Score> classes) {
    if (classes.isEmpty()) {
      return;
    }
    page.table(
        "Scores per class",
        List.of("class", "test examples", "precision", "recall", "F1"),
        classes.stream()
            .filter(score -> score.examples() + score.predicted() > 0)
            .map(score ->
                List.of(
                    score.name(),
                    score.examples(),
                    share(score.precision()),
                    share(score.recall()),
                    share(score.f1())))
            .toList());
    page.note(
        "Precision is the share of a class's predictions that are right; recall is the share of its examples that are recognized.");
  }

  private static String share(double value) {
    return Double.isNaN(value) ? "–" : String.format(Locale.ROOT, "%.4f", value);
  }
}
