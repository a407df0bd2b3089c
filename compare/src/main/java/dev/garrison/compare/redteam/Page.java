package dev.garrison.compare.redteam;

import static dev.garrison.compare.redteam.AttackTable.decimals;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.output.TextTable;
import dev.garrison.runner.pages.Html;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/** The red team's report as a self-contained HTML file. */
final class Page {
  private Page() {}

  /**
   * @param picture the heat map as SVG, if it could be drawn
   */
  static String html(Report report, Optional<byte[]> picture) {
    Findings findings = report.findings();
    Standings standings = report.standings();
    CostTables costs = new CostTables(findings);
    Criterion metric = findings.metric();
    Html page = new Html("Attacks against " + report.defence().rules());
    page.paragraph(Html.text(report.defence().setting()));
    page.lead(standings.headline());
    standings.ranking().ifPresent(page::lead);
    if (!standings.rivals().isEmpty()) {
      table(page, "Each defence without an attack and under its own worst one", standings.table());
    }
    requirements(findings).forEach(page::warning);
    Iterables.concat(standings.absences(), costs.notes())
        .forEach(note -> page.paragraph(Html.text(note)));
    Footnotes notes = Footnotes.of(findings.rows());
    attacks(page, report, notes);
    notes.lines().forEach(line -> page.paragraph(Html.text(line)));
    costs.constant().ifPresent(note -> page.paragraph(Html.text(note)));
    runWarnings(findings).forEach(warning -> page.warning("Warning: " + warning + "."));
    table(page, "Without and with an attack", costs.summary());
    table(page, "Each site's " + metric.atSite(), costs.sites());
    TriggerReport.addTo(page, findings, picture.isPresent());
    if (picture.isPresent()) {
      page.heading("The final " + metric + " by attack and seed");
      page.figure("final " + metric + " by attack and seed, as in the table", picture.get());
    }
    table(page, "Whom each attack hurts most", costs.attacks());
    page.heading("What was tested");
    page.paragraph(Html.command(report.command()));
    for (Standings.Entry entry : standings.entries()) {
      page.paragraph(
          Html.text("The options of " + entry.title() + ":").and(Html.code(entry.options())));
    }
    report.limits().forEach(limit -> page.paragraph(Html.text(limit)));
    page.paragraph(
        Html.text(
            "A run that diverged counts as %s %s. The runs of the defence took %s in all."
                .formatted(
                    metric,
                    AccuracyMap.worst(metric),
                    Html.duration(findings.trials().stream().mapToDouble(Trial::seconds).sum()))));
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

  /** Adds a row for each attack, without the columns that say nothing. */
  private static void attacks(Html page, Report report, Footnotes notes) {
    Findings findings = report.findings();
    Optional<Row> clean = Row.clean(findings.rows());
    int seeds = findings.seeds().size();
    List<String> columns =
        List.of(
            "attack",
            seeds > 1 ? "mean" : "final",
            "success",
            "remarks",
            "on the clean model",
            "ceiling for any attack",
            "difference to clean",
            "deviation",
            "worst (seed)",
            "best seed",
            "best on the way",
            "seconds");
    List<List<String>> rows = new ArrayList<>();
    for (Row row : findings.rows()) {
      OptionalDouble change = clean.map(row::difference).orElse(OptionalDouble.empty());
      rows.add(
          List.of(
              (row.label(findings.rows()) + " " + notes.marks(row)).strip(),
              decimals(row.mean()),
              AttackTable.rate(row, Detail::success),
              AttackTable.remarks(row, seeds),
              AttackTable.rate(row, Detail::baseline),
              AttackTable.rate(row, Detail::ceiling),
              change.isEmpty()
                  ? ""
                  : (change.getAsDouble() < 0 ? "" : "+") + decimals(change.getAsDouble()),
              row.deviation().isPresent() ? decimals(row.deviation().getAsDouble()) : "",
              seeds > 1 ? decimals(row.worst().last()) + " (" + row.worst().key().seed() + ")" : "",
              seeds > 1 ? decimals(row.top()) : "",
              decimals(row.best()),
              String.format(Locale.ROOT, "%.1f", row.seconds())));
    }
    TextTable table = new TextTable(columns, rows).withoutEmpty(columns);
    List<List<Html.Part>> described = new ArrayList<>();
    for (int k = 0; k < rows.size(); k++) {
      List<Html.Part> cells = new ArrayList<>(Lists.transform(table.rows().get(k), Html::text));
      String summary = report.summaries().get(findings.rows().get(k).attack());
      cells.set(0, cells.get(0).and(Html.subtitle(summary)));
      described.add(cells);
    }
    page.table("The final " + findings.metric() + " under each attack", table.columns(), described);
  }

  /** Returns sentences on missing runs, and on the bounds that the command has set. */
  private static List<String> requirements(Findings findings) {
    List<String> sentences = new ArrayList<>();
    if (!findings.isComplete()) {
      sentences.add("%d of %d runs were done.".formatted(findings.done(), findings.planned()));
    }
    if (findings.hasRequirement()) {
      String outcome =
          findings
              .below()
              .map(list -> findings.failingSide() + " are " + list)
              .orElse("all reach it");
      sentences.add("Required: %s; %s.".formatted(decimals(findings.require()), outcome));
    }
    Targets targets = findings.targets();
    if (targets.limit().isPresent()) {
      String limit = decimals(targets.limit().getAsDouble());
      Optional<String> failed = targets.above(findings.rows()).map(list -> "failed by " + list);
      sentences.add(
          "Allowed attack success: %s; %s.".formatted(limit, failed.orElse("all stay within it")));
    }
    return sentences;
  }
}
