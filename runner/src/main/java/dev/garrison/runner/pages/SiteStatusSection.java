package dev.garrison.runner.pages;

import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.TreeMultiset;
import dev.garrison.results.scores.ScoreLines;
import dev.garrison.sites.federation.SiteScores;
import dev.garrison.sites.federation.SiteStatus;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The sites' named scores, the sites that only evaluate, and why a site takes no part. */
final class SiteStatusSection {
  /** Each site chooses its names, so those that the most sites report come first. */
  private static final int MOST_COLUMNS = SiteScores.MOST_METRICS;

  private final List<SiteStatus> sites;

  SiteStatusSection(List<SiteStatus> sites) {
    this.sites = sites.stream().sorted(Comparator.comparing(SiteStatus::name)).toList();
  }

  /** Adds those tables that have rows. */
  void tables(Html page) {
    List<SiteStatus> scored =
        sites.stream()
            .filter(site ->
                site.scores()
                    .filter(some -> site.evaluatesOnly() || !some.metrics().isEmpty())
                    .isPresent())
            .toList();
    Multiset<String> all = TreeMultiset.create();
    scored.forEach(site -> all.addAll(site.scores().orElseThrow().metrics().keySet()));
    List<String> names =
        Multisets.copyHighestCountFirst(all).elementSet().stream().limit(MOST_COLUMNS).toList();
    if (!scored.isEmpty()) {
      page.table(
          "Scores that sites report",
          Stream.concat(Stream.of("site", "step", "accuracy", "loss"), names.stream()).toList(),
          scored.stream().map(site -> cells(site, names)).toList());
    }
    if (all.elementSet().size() > names.size()) {
      page.note("sites.json has further scores, which fewer sites report.");
    }
    List<List<String>> notes =
        sites.stream()
            .filter(site -> !site.note().isEmpty())
            .map(site -> List.of(site.name(), site.note()))
            .toList();
    if (!notes.isEmpty()) {
      page.table("Notes on sites", List.of("site", "note"), notes);
    }
  }

  private static List<String> cells(SiteStatus site, List<String> names) {
    SiteScores scores = site.scores().orElseThrow();
    Stream<Double> values =
        Stream.concat(
            Stream.of(
                scores.evaluation().accuracy().orElse(Double.NaN), scores.evaluation().loss()),
            names.stream().map(name -> scores.metrics().getOrDefault(name, Double.NaN)));
    return Stream.concat(
            Stream.of(
                site.name() + (site.evaluatesOnly() ? " (only evaluates)" : ""),
                "" + scores.step()),
            values.map(value -> value.isNaN() ? "" : ScoreLines.reported(value)))
        .toList();
  }
}
