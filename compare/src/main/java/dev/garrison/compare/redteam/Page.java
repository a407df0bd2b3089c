package dev.garrison.compare.redteam;

import static dev.garrison.compare.redteam.AttackTable.decimals;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.output.TextTable;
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
    Iterables.concat(Warnings.of(findings), runWarnings(findings))
        .forEach(
            warning ->
                page.paragraph(
                    new Html.Part(
                        "<strong>%s</strong>"
                            .formatted(Html.text("Warning: " + warning + ".").markup()))));
    page.paragraph(Html.text(verdict(findings)));
    CostTables costs = new CostTables(findings);
    costs.notes().forEach(note -> page.paragraph(Html.text(note)));
    Criterion metric = findings.metric();
    page.paragraph(Html.command(command));
    table(page, "Without an attack and under the worst one", costs.summary());
    table(page, "Each site's " + metric.atSite(), costs.sites());
    Footnotes notes = Footnotes.of(findings.rows());
    targeted(page, findings, notes);
    TriggerReport.addTo(page, findings, picture.isPresent());
    page.table(
        "Final " + metric,
        List.of(
            "attack",
            "mean",
            "difference to clean",
            "deviation",
            metric.sign() > 0 ? "minimum (seed)" : "maximum (seed)",
            metric.sign() > 0 ? "maximum" : "minimum",
            "best on the way",
            "seconds",
            "remarks"),
        findings.rows().stream().map(row -> cells(row, clean, findings, notes)).toList());
    notes.lines().forEach(line -> page.paragraph(Html.text(line)));
    page.paragraph(
        Html.text(
            "A run that diverged counts as %s %s. The runs of the defence took %s in all."
                .formatted(
                    metric,
                    AccuracyMap.worst(metric),
                    Html.duration(findings.trials().stream().mapToDouble(Trial::seconds).sum()))));
    picture.ifPresent(
        svg -> page.figure("final " + metric + " by attack and seed, as in the table", svg));
    table(page, "Whom each attack hurts most", costs.attacks());
    return page.toString();
  }

  /** Leaves out the warnings of the plugin checks, which are the footnotes of their attacks. */
  private static List<String> runWarnings(Findings findings) {
    List<String> footnotes = Footnotes.of(findings.rows()).texts();
    return findings.scores().allWarnings().stream()
        .filter(warning -> !footnotes.contains(warning.text().replace("; ", ": ")))
        .map(RunWarnings.Warning::sentence)
        .toList();
  }

  private static void table(Html page, String heading, TextTable table) {
    if (!table.rows().isEmpty()) {
      page.table(
          heading,
          table.columns(),
          Lists.transform(table.rows(), row -> Lists.transform(row, Html::text)));
    }
  }

  private static void targeted(Html page, Findings findings, Footnotes notes) {
    List<String> columns =
        Lists.newArrayList(
            "attack", "mean success", "on the clean model", "mean " + findings.metric());
    if (findings.rows().stream()
        .anyMatch(row -> row.rates(Detail::ceiling).findAny().isPresent())) {
      columns.add("ceiling for any attack");
    }
    List<List<Html.Part>> rows =
        findings.rows().stream()
            .filter(row -> findings.targets().attacks().contains(row.attack()))
            .map(
                row ->
                    Stream.of(
                            name(row, findings, notes),
                            AttackTable.rate(row, Detail::success),
                            AttackTable.rate(row, Detail::baseline),
                            decimals(row.mean()),
                            AttackTable.rate(row, Detail::ceiling))
                        .limit(columns.size())
                        .map(Html::text)
                        .toList())
            .toList();
    if (!rows.isEmpty()) {
      page.table("Targeted attacks", columns, rows);
    }
    findings.targets().notes().forEach(note -> page.paragraph(Html.text(note)));
  }

  private static List<Html.Part> cells(
      Row row, Optional<Row> clean, Findings findings, Footnotes notes) {
    return Stream.of(
            name(row, findings, notes),
            decimals(row.mean()),
            AttackTable.difference(row, clean, "–"),
            row.deviation().isPresent() ? decimals(row.deviation().getAsDouble()) : "–",
            decimals(row.worst().last()) + " (" + row.worst().key().seed() + ")",
            decimals(row.top()),
            decimals(row.best()),
            String.format(Locale.ROOT, "%.1f", row.seconds()),
            AttackTable.remarks(row, findings.seeds().size()))
        .map(Html::text)
        .toList();
  }

  private static String name(Row row, Findings findings, Footnotes notes) {
    return (row.label(findings.rows()) + " " + notes.marks(row)).strip();
  }

  private static String verdict(Findings findings) {
    Trial worst = findings.worst();
    StringBuilder text = new StringBuilder();
    if (!findings.isComplete()) {
      text.append("%d of %d runs were done. ".formatted(findings.done(), findings.planned()));
    }
    text.append(
        "Worst final %s: %s under %s."
            .formatted(
                findings.metric(),
                decimals(worst.last()),
                PythonNames.shown(worst.key().toString())));
    if (!findings.halting().isEmpty()) {
      text.append(" Halts training: " + String.join(", ", findings.halting()) + ".");
    }
    if (findings.hasRequirement()) {
      text.append(
          String.format(
              Locale.ROOT,
              " Required: %.4f; %s.",
              findings.require(),
              findings
                  .below()
                  .map(list -> findings.failingSide() + " are " + list)
                  .orElse("all reach it")));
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
