package dev.garrison.runner.pages;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.results.scores.Diagnostics;
import dev.garrison.results.scores.Ranking;
import dev.garrison.results.scores.Scores;
import java.util.List;

/** The ROC and precision-recall curves, or the residuals, on a run's page. */
final class ScoreFigures {
  private ScoreFigures() {}

  /** In a Java that cannot draw, says so instead. */
  static void add(Html page, Scores scores) {
    List<Ranking> rankings = scores.diagnostics().rankings();
    List<Diagnostics.Residual> residuals = scores.diagnostics().residuals();
    try {
      if (!rankings.isEmpty()) {
        page.heading("ROC and precision-recall curves");
        page.figures(
            ImmutableMap.of(
                "ROC curve", FigureFile.svg("roc", () -> ScoreCharts.roc(rankings)),
                "precision-recall curve",
                    FigureFile.svg(
                        "precision-recall", () -> ScoreCharts.precisionRecall(rankings))));
        page.note(
            "A curve shows one class against the rest, at every threshold on its probability. The model itself answers the most probable class."
                + (rankings.size() > 1 && rankings.size() < scores.classes().size()
                    ? " These are the %s classes with the lowest average precision."
                        .formatted(rankings.size())
                    : ""));
      } else if (!residuals.isEmpty()) {
        page.heading("Residuals");
        page.figures(
            ImmutableMap.of(
                "actual against predicted values",
                    FigureFile.svg("fit", () -> ScoreCharts.fit(residuals)),
                "residuals against predicted values",
                    FigureFile.svg("residuals", () -> ScoreCharts.residuals(residuals))));
        page.note(
            "The points are %s of the %s test examples, in the label's units."
                .formatted(residuals.size(), scores.examples()));
      }
    } catch (UserException e) {
      page.note(e.getMessage());
    }
  }
}
