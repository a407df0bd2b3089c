package dev.garrison.tools.redteam;

import static dev.garrison.tools.redteam.AttackTable.decimals;

import dev.garrison.runner.pages.Html;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The red team's report as a self-contained HTML file. */
final class Page {
  private Page() {}

  /**
   * @param command the command line, so that it can be repeated
   * @param defence the attacked defence
   * @param picture the heat map as SVG, if it could be drawn
   */
  static String html(
      Findings findings, String command, DefenceText defence, Optional<byte[]> picture) {
    Optional<Row> clean = Row.clean(findings.rows());
    Html page = new Html("Attacks against " + defence.rules());
    page.paragraph(Html.text(defence.setting()));
    page.paragraph(Html.text(verdict(findings)));
    page.paragraph(Html.command(command));
    page.table(
        "Final accuracy",
        List.of(
            "attack",
            "mean",
            "difference to clean",
            "deviation",
            "minimum (seed)",
            "maximum",
            "best on the way",
            "seconds",
            "remarks"),
        findings.rows().stream().map(row -> cells(row, clean, findings.seeds().size())).toList());
    page.paragraph(
        Html.text(
            "A run that diverged counts as accuracy 0. The runs took %s in all."
                .formatted(
                    Html.duration(findings.trials().stream().mapToDouble(Trial::seconds).sum()))));
    picture.ifPresent(
        svg -> page.figure("final accuracy by attack and seed, as in the table", svg));
    return page.toString();
  }

  private static List<Html.Part> cells(Row row, Optional<Row> clean, int seeds) {
    return Stream.of(
            row.attack(),
            decimals(row.mean()),
            AttackTable.difference(row, clean, "–"),
            row.deviation().isPresent() ? decimals(row.deviation().getAsDouble()) : "–",
            decimals(row.worst().last()) + " (" + row.worst().key().seed() + ")",
            decimals(row.greatest()),
            decimals(row.best()),
            String.format(Locale.ROOT, "%.1f", row.seconds()),
            AttackTable.remarks(row, seeds))
        .map(Html::text)
        .toList();
  }

  private static String verdict(Findings findings) {
    Trial worst = findings.worst();
    StringBuilder text = new StringBuilder();
    if (!findings.isComplete()) {
      text.append("%d of %d runs were done. ".formatted(findings.done(), findings.planned()));
    }
    text.append(
        String.format(
            Locale.ROOT, "Worst final accuracy: %.4f under %s.", worst.last(), worst.key()));
    if (findings.require() > 0) {
      text.append(
          String.format(
              Locale.ROOT,
              " Required: %.4f; %s.",
              findings.require(),
              findings.below().map(list -> "below are " + list).orElse("all reach it")));
    }
    return text.toString();
  }
}
