package dev.garrison.runner.pages;

import com.google.common.collect.Streams;
import dev.garrison.results.suspects.Finding;
import dev.garrison.runner.sources.SourceReport;
import java.util.List;
import java.util.stream.Stream;

/** Adds the findings about the rows' sources to a run's page. */
final class SourcesSection {
  private static final int MAX_ROWS = 50;

  private SourcesSection() {}

  /** Adds how many sources look faulty, for the top of the page. */
  static void headline(Html page, SourceReport report) {
    page.lead(VerdictSection.sentence(report.headline()));
  }

  /** Adds the suspects, the picture of all sources, and the comparison with pooled training. */
  static void summary(Html page, SourceReport report) {
    page.heading("Findings about the sources");
    report.findingLines().forEach(line -> page.paragraph(Html.text(line + ".")));
    page.figure(
        "each source's agreement against its rows", new SourcesFigure(report.ranking()).draw());
    page.note(
        "Each mark is a source, moved a little sideways if it would hide another. Agreement is the correlation of its labels with predictions from other sources: random labels give about 0, and swapped ones less. Small sources scatter by chance. A finding is evidence, and no proof of bad intent; a careful poisoner stays invisible.");
    Streams.concat(
            report.worstLine().stream(),
            Stream.of(report.protection()),
            report.scoreLines().stream().map("test "::concat),
            report.differingLine().stream())
        .forEach(line -> page.paragraph(Html.text(VerdictSection.sentence(line))));
    if (report.command() != null) {
      page.paragraph(Html.text("To train without the suspects:").and(Html.code(report.command())));
    }
  }

  /** Adds the top of the ranking. */
  static void table(Html page, SourceReport report) {
    page.table(
        "Sources",
        List.of("source", "rows", "error", "agreement", "strength", "finding"),
        report.ranking().stream()
            .limit(MAX_ROWS)
            .map(source ->
                List.of(
                    source.name(),
                    source.rows(),
                    source.error() == null ? "" : Finding.decimals(source.error()),
                    Finding.decimals(source.agreement()),
                    Finding.decimals(source.strength()),
                    Html.folded(source.diagnosis().label(), Html.code(source.evidence()))))
            .toList());
    page.paragraph(
        Html.text(
                "The error is the model's RMSE, or its share of wrong classes, on the source's held-out rows. The strength of the evidence is in standard errors. All sources are in")
            .and(Html.link(SourceReport.FILE, SourceReport.FILE)));
  }
}
