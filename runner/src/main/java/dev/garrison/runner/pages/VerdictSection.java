package dev.garrison.runner.pages;

import com.google.common.collect.Streams;
import com.google.gson.JsonObject;
import dev.garrison.core.UserException;
import dev.garrison.runner.internal.ClassScores;
import dev.garrison.runner.internal.scores.DataNames;
import dev.garrison.runner.internal.scores.Metric;
import dev.garrison.runner.internal.scores.ScoreLines;
import dev.garrison.runner.internal.scores.Scorecard;
import dev.garrison.runner.internal.scores.Scores;
import dev.garrison.runner.records.EvaluationFile;
import dev.garrison.runner.records.EvaluationLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a run's page says first: whether the model is any good. */
final class VerdictSection {
  private final boolean ofMedians;
  private final long steps;
  private final Optional<EvaluationLine> line;
  private final List<String> problems = new ArrayList<>();
  private final Scorecard card;

  /** By their keys in {@code eval}. A running or killed run has only its latest evaluation. */
  private final Map<String, Double> values = new HashMap<>();

  /** Reads the scores of a run that has made so many steps. */
  VerdictSection(Path dir, JsonObject identity, long steps) throws IOException {
    this.steps = steps;
    ofMedians = DataNames.areOnlyAtSites(identity);
    line = Streams.findLast(EvaluationFile.read(dir.resolve("eval")).stream());
    card = read(dir);
    line.ifPresent(last -> values.putAll(last.metrics()));
    card.test()
        .filter(scores -> !card.isPooled())
        .ifPresent(scores -> values.putAll(scores.values()));
    values.putAll(card.named());
  }

  /** Earlier releases kept only the counts per class. */
  private Scorecard read(Path dir) throws IOException {
    Optional<Scores> counted = Optional.empty();
    try {
      counted = ClassScores.read(dir).filter(counts -> counts.step() == steps).map(Scores::of);
    } catch (UserException e) {
      problems.add(e.getMessage());
    }
    Scorecard fallback = Scorecard.of(steps, counted, Optional.empty());
    try {
      return Scorecard.read(dir).orElse(fallback);
    } catch (UserException e) {
      problems.add(e.getMessage());
      return fallback;
    }
  }

  /** Adds the verdict, the main scores beside their baselines, and the warnings. */
  void addTo(Html page) {
    ScoreLines.useless(card.useless()).ifPresent(text -> page.alarm(sentence(text)));
    if (card.test().isEmpty() && values.getOrDefault(Scores.USELESS, 0.0) > 0) {
      page.alarm(
          "So far this model is useless: it does not beat a constant answer, or never predicts a class.");
    }
    headline().ifPresent(page::lead);
    if (ofMedians && !values.containsKey(Scores.USELESS)) {
      page.note(
          "Each site counts once in the median, whatever its size. It is no score on the pooled examples, and the server cannot compare it with a constant answer; --test-data gives it examples of its own.");
    }
    ScoreLines.worstSite(card).ifPresent(text -> page.paragraph(Html.text(sentence(text))));
    Stream.concat(card.warnings().stream(), ScoreLines.doubts(card).stream())
        .forEach(text -> page.warning(sentence(text)));
    problems.forEach(page::note);
  }

  private Optional<String> headline() {
    List<String> parts = new ArrayList<>();
    if (ofMedians) {
      compared("Pooled test accuracy", Scorecard.POOLED_ACCURACY, Metric.ACCURACY)
          .ifPresent(parts::add);
      compared("Pooled test RMSE", Metric.RMSE.key(), Metric.RMSE).ifPresent(parts::add);
      plain("Median of the sites' accuracies %.4f.", Metric.ACCURACY.key()).ifPresent(parts::add);
      plain("Median of the sites' losses %.4g.", Metric.LOSS.key()).ifPresent(parts::add);
    } else {
      compared("Test accuracy", Metric.ACCURACY.key(), Metric.ACCURACY).ifPresent(parts::add);
      compared("Test RMSE", Metric.RMSE.key(), Metric.RMSE).ifPresent(parts::add);
      plain("Balanced accuracy %.4f.", Metric.BALANCED_ACCURACY.key()).ifPresent(parts::add);
      plain("Test loss %.4g.", Metric.LOSS.key()).ifPresent(parts::add);
    }
    plain("Attack success %.4f.", EvaluationLine.ATTACK_SUCCESS).ifPresent(parts::add);
    long step =
        card.test().isPresent() ? card.step() : line.map(EvaluationLine::step).orElse(steps);
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of((step == steps ? "" : "At step " + step + ": ") + String.join(" ", parts));
  }

  private Optional<Double> find(String key) {
    return Optional.ofNullable(values.get(key));
  }

  private Optional<String> plain(String format, String key) {
    return find(key).map(value -> String.format(Locale.ROOT, format, value));
  }

  private Optional<String> compared(String name, String key, Metric metric) {
    String against =
        find(metric.baselineKey())
            .map(baseline -> ", against %s for %s".formatted(metric.format(baseline), constant()))
            .orElse("");
    return find(key).map(value -> name + " " + metric.format(value) + against + ".");
  }

  private String constant() {
    return card.test()
        .map(scores -> "always answering " + scores.constant())
        .orElse("a constant answer");
  }

  private static String sentence(String clause) {
    return clause.isEmpty()
        ? ""
        : Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
  }

  /** Adds the tables and figures that the verdict rests on. */
  void evidence(Html page) {
    ScoreTables.overall(
        page,
        values,
        card.test().map(scores -> "always " + scores.constant()).orElse("constant answer"));
    card.test()
        .ifPresent(
            scores -> {
              page.note(
                  "The model of step %s, on %s %s examples."
                      .formatted(
                          card.step(),
                          scores.examples(),
                          card.isPooled() ? "pooled test" : "test"));
              ConfusionSection.add(page, scores);
              ScoreFigures.add(page, scores);
            });
    ScoreTables.sites(page, card.sites());
  }

  /** Adds the scores per class, which may be many. */
  void classes(Html page) {
    card.test().ifPresent(scores -> ClassesSection.add(page, scores.classes()));
  }
}
