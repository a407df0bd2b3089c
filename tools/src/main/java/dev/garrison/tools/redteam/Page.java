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
    Footnotes notes = Footnotes.of(findings.rows());
    targeted(page, findings, notes);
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
        findings.rows().stream()
            .map(row -> cells(row, clean, findings.seeds().size(), notes))
            .toList());
    notes.lines().forEach(line -> page.paragraph(Html.text(line)));
    page.paragraph(
        Html.text(
            "A run that diverged counts as accuracy 0. The runs took %s in all."
                .formatted(
                    Html.duration(findings.trials().stream().mapToDouble(Trial::seconds).sum()))));
    picture.ifPresent(
        svg -> page.figure("final accuracy by attack and seed, as in the table", svg));
    return page.toString();
  }

  private static void targeted(Html page, Findings findings, Footnotes notes) {
    List<List<Html.Part>> rows =
        findings.rows().stream()
            .filter(row -> findings.targets().attacks().contains(row.attack()))
            .map(
                row ->
                    Stream.of(
                            name(row, notes),
                            AttackTable.rate(row, Detail::success),
                            AttackTable.rate(row, Detail::baseline),
                            decimals(row.mean()))
                        .map(Html::text)
                        .toList())
            .toList();
    if (!rows.isEmpty()) {
      page.table(
          "Targeted attacks",
          List.of("attack", "mean success", "on the clean model", "mean accuracy"),
          rows);
    }
    findings.targets().notes().forEach(note -> page.paragraph(Html.text(note)));
  }

  private static List<Html.Part> cells(Row row, Optional<Row> clean, int seeds, Footnotes notes) {
    return Stream.of(
            name(row, notes),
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

  private static String name(Row row, Footnotes notes) {
    return (row.attack() + " " + notes.marks(row)).strip();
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
    Targets targets = findings.targets();
    findings
        .worstSuccess()
        .ifPresent(most -> text.append(" Greatest attack success: " + decimals(most) + "."));
    targets
        .limit()
        .ifPresent(
            limit ->
                text.append(
                    " Allowed: %s; %s."
                        .formatted(
                            decimals(limit),
                            targets
                                .above(findings.rows())
                                .map(list -> "failed by " + list)
                                .orElse("all stay within it"))));
    return text.toString();
  }
}
