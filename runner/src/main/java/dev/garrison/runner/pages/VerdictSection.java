package dev.garrison.runner.pages;

import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.ScoreLines;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import dev.garrison.results.votes.VoteScores;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.stored.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What a run's page says first: whether the model is any good. */
final class VerdictSection {
  private final boolean ofMedians;
  private final RunOutcome outcome;
  private final Scorecard card;
  private final Optional<String> condition;
  private final Map<String, Double> values;

  VerdictSection(RunOutcome outcome, Identity identity, Optional<String> condition) {
    this.condition = condition;
    this.outcome = outcome;
    ofMedians = identity.isScoredAtSites();
    card = outcome.scorecard();
    values = outcome.scores();
  }

  /** Adds the verdict, and the main scores beside their baselines. */
  void addTo(Html page) {
    ScoreLines.useless(outcome.verdictReasons()).ifPresent(text -> page.alarm(sentence(text)));
    if (card.test().isEmpty() && outcome.verdict() == RunOutcome.Verdict.USELESS) {
      page.alarm("So far this model is useless: it does not clearly beat a constant answer.");
    }
    headline().ifPresent(page::lead);
    boolean withheld = outcome.epsilon().isPresent() && outcome.scores().isEmpty();
    if (ofMedians && !withheld && outcome.verdict() == RunOutcome.Verdict.UNKNOWN) {
      page.note(
          "Each site counts once in the median, whatever its size. It is no score on the pooled examples, and the server cannot compare it with a constant answer; --test-data gives it examples of its own.");
    }
    ScoreLines.worstSite(card).ifPresent(text -> page.paragraph(Html.text(sentence(text))));
  }

  private Optional<String> headline() {
    List<String> parts = new ArrayList<>();
    plain(
            "Accuracy %.4f without the suspects' test rows.",
            Scorecard.UNSUSPECTED + Metric.ACCURACY.label())
        .ifPresent(parts::add);
    plain("RMSE %.6g without the suspects' test rows.", Scorecard.UNSUSPECTED + Metric.RMSE.label())
        .ifPresent(parts::add);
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
    if (values.containsKey(VoteScores.ACCURACY) || values.containsKey(VoteScores.RMSE)) {
      condition.ifPresent(text -> parts.add("The following bounds hold only if " + text + "."));
    }
    plain("Certified accuracy %.4f: no f models can push the vote below it.", VoteScores.ACCURACY)
        .ifPresent(parts::add);
    plain("For the worst class, it is %.4f.", VoteScores.WORST_RECALL).ifPresent(parts::add);
    plain(
            "Exact floor %.4f: the least accuracy if the same f models lie on all examples.",
            VoteScores.EXACT_FLOOR)
        .ifPresent(parts::add);
    plain("Certified RMSE %.6g: no f models can push the vote above it.", VoteScores.RMSE)
        .ifPresent(parts::add);
    plain("No f models can raise the attack's success above %.4f.", VoteScores.CEILING)
        .ifPresent(parts::add);
    long step = outcome.scoredStep().orElse(outcome.step());
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (step == outcome.step() ? "" : "At step " + step + ": ") + String.join(" ", parts));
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

  static String sentence(String clause) {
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
    if (card.test().isPresent()) {
      Scores scores = card.test().get();
      String kind = card.isPooled() ? "pooled test" : "test";
      page.note(
          "The model of step %s, on %s %s examples."
              .formatted(card.step(), scores.examples(), kind));
      suspectRows("These scores include").ifPresent(page::note);
      ConfusionSection.add(page, scores);
      ScoreFigures.add(page, scores);
      suspectRows(
              scores.classes().isEmpty()
                  ? "The residuals include"
                  : "The confusion matrix, the curves and the scores per class include")
          .ifPresent(page::note);
    }
    ScoreTables.sites(page, card.sites());
  }

  /** Says of the learning curves that they differ from the result without the suspects. */
  void curvesNote(Html page) {
    suspectRows("The test curves include").ifPresent(page::note);
  }

  private Optional<String> suspectRows(String opening) {
    long all = card.test().map(Scores::examples).orElse(0L);
    return card.unsuspected()
        .map(scores -> all - scores.examples())
        .filter(rows -> rows > 0)
        .map(rows -> "%s the suspects' %s of the %s test rows.".formatted(opening, rows, all));
  }

  /** Adds the scores per class, which may be many. */
  void classes(Html page) {
    card.test().ifPresent(scores -> ScoreTables.addClasses(page, scores.classes()));
  }
}
