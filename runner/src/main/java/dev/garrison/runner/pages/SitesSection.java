package dev.garrison.runner.pages;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.garrison.results.suspects.Participant;
import dev.garrison.results.suspects.Roster;
import dev.garrison.sites.federation.Tenure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** The table of a run's real sites. */
final class SitesSection {
  private static final String EXCLUDED = "excluded";

  /** Malformed messages are among the findings. */
  private final List<String> shown;

  private final Roster roster;
  private final long scored;

  SitesSection(Roster roster) {
    this.roster = roster;
    this.scored = roster.scoredStep();
    // Under a rule that only lowers weights, zeros would suggest that a liar had its full say
    this.shown =
        roster.participants().stream().anyMatch(site -> site.counts().count(EXCLUDED) > 0)
            ? List.of("missing", "late", EXCLUDED)
            : List.of("missing", "late");
  }

  /** Adds a row for every site. */
  void table(Html page) {
    List<String> columns =
        Streams.concat(
                Stream.of("site", "status", "seat", "steps"),
                shown.stream(),
                Stream.of("examples", "accuracy", "loss"))
            .toList();
    List<List<Object>> rows = new ArrayList<>();
    roster.participants().forEach(site -> rows.add(cells(site)));
    roster.awaited().forEach(name -> rows.add(Lists.newArrayList(name, "not joined")));
    rows.forEach(row -> row.addAll(Collections.nCopies(columns.size() - row.size(), "")));
    page.table("Sites", columns, rows);
    page.note(
        "Examples, accuracy and loss are what each site claims about its own data. Without --test-data, the run's test scores are their medians."
            + (shown.contains(EXCLUDED)
                ? " Excluded counts the steps at which the defence left out a site's whole proposal. It is no proof of an attack, and a defence can also lower a site's influence without excluding it."
                : ""));
    new SiteStatusSection(roster.statuses()).tables(page);
  }

  private List<Object> cells(Participant site) {
    Tenure tenure = site.tenure().orElseThrow();
    long held = roster.stepsHeld(tenure);
    List<Object> cells =
        Lists.newArrayList(
            tenure.name(),
            tenure.until().isPresent() ? "revoked" : tenure.present() ? "present" : "absent",
            tenure.seat(),
            held == 0 ? "none" : "%d–%d".formatted(tenure.from() + 1, tenure.from() + held));
    shown.forEach(event -> cells.add(site.counts().count(event)));
    cells.add(tenure.examples() == 0 ? "" : tenure.examples());
    if (tenure.scores().isPresent()) {
      Tenure.Scores scores = tenure.scores().get();
      OptionalDouble accuracy = scores.evaluation().accuracy();
      cells.add(
          accuracy.isEmpty() ? "" : String.format(Locale.ROOT, "%.4f", accuracy.getAsDouble()));
      cells.add(
          String.format(Locale.ROOT, "%.4g", scores.evaluation().loss())
              + (scores.step() < scored ? " at step " + scores.step() : ""));
    }
    return cells;
  }
}
