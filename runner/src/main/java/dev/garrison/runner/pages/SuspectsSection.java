package dev.garrison.runner.pages;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.ProposalStatsFile;
import dev.garrison.results.suspects.Concern;
import dev.garrison.results.suspects.Finding;
import dev.garrison.results.suspects.Participant;
import dev.garrison.results.suspects.Roster;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.runner.stored.CertificateCondition;
import dev.garrison.runner.stored.Identity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a run's page says about who may lie: a summary for its top, and the details. */
final class SuspectsSection {
  private final Roster roster;
  private final Suspects suspects;
  private final WorkersSection workers;
  private final boolean measured;
  private final boolean ensemble;
  private final String proviso;

  SuspectsSection(Suspects suspects, Path dir, Identity identity) {
    this.suspects = suspects;
    roster = suspects.roster();
    workers = new WorkersSection(roster, identity);
    measured = Files.exists(dir.resolve(ProposalStatsFile.NAME));
    ensemble = EnsembleFile.isIn(dir);
    proviso = CertificateCondition.storedIn(dir).map(", but only if "::concat).orElse("");
  }

  /** Sentences that name the suspects, and then the absent. */
  List<String> lines() {
    return Stream.concat(suspects.lines().stream(), suspects.absenceLines().stream()).toList();
  }

  /** Adds how many stand out, for the top of the page. Adds nothing if nobody is examined. */
  void headline(Html page) {
    if (suspects.areJudged() && !isQuietEnsemble()) {
      page.lead(suspects.headline());
      page.paragraph(
          Html.text("A careful attack stays invisible here, and no finding proves bad intent."));
    }
  }

  private boolean isQuietEnsemble() {
    return ensemble && suspects.all().isEmpty();
  }

  /** Adds who stands out and why, and what the run cannot tell. */
  void findings(Html page) {
    if (isQuietEnsemble()) {
      page.note(
          "An ensemble does not look for liars. Its certified scores hold whichever f workers lie"
              + proviso
              + ". "
              + workers.simulated());
      return;
    }
    if (!suspects.areJudged()) {
      page.note(suspects.headline());
      return;
    }
    page.heading("Findings about the %ss".formatted(roster.noun()));
    // With nothing to list, the heading would stand alone
    if (lines().isEmpty()
        && suspects.exclusionLine().isEmpty()
        && suspects.influenceLines().isEmpty()) {
      page.paragraph(Html.text(suspects.headline()));
    }
    lines().forEach(line -> page.paragraph(Html.text(line)));
    suspects.all().stream()
        .flatMap(one -> suspects.concern(one).stream())
        .distinct()
        .forEach(concern -> page.note(advice(concern, roster.noun(), roster.hasRealSites())));
    suspects.exclusionLine().ifPresent(line -> exclusions(page, line));
    List<String> influence = suspects.influenceLines();
    if (!influence.isEmpty()) {
      page.paragraph(Html.text(String.join(" ", influence)));
    }
    if (roster.hasRealSites()) {
      suspects.worstSite().ifPresent(line -> page.paragraph(Html.text(line)));
    }
    String limits = gaps() + workers.simulated();
    if (!limits.isEmpty()) {
      page.note(limits);
    }
  }

  private void exclusions(Html page, String line) {
    page.paragraph(Html.text(line));
    page.note(
        """
        Exclusion alone shows no fault. A rule also excludes honest %ss whose data differ, and one \
        like krum keeps a single proposal per step, which may be an attacker's. The model learns \
        mainly from those that are kept.\
        """
            .formatted(roster.noun()));
  }

  private String gaps() {
    if (!measured) {
      return "This run has no record of norms, directions or influence: only the trainers parameter-server and asynchronous keep one, and earlier releases kept none. ";
    }
    int few = suspects.uncompared().size();
    return few == 0
        ? ""
        : "For %s of the %ss, fewer than %s proposals could be compared with those of two others, which is too few to judge direction and influence. "
            .formatted(few, roster.noun(), Suspects.LEAST_PROPOSALS);
  }

  /** Adds the figure of workers against steps, if it has anything to show. */
  void figure(Html page) {
    if (roster.steps() > 0
        && suspects.areJudged()
        && (measured || roster.participants().stream().anyMatch(one -> !one.missing().isEmpty()))) {
      page.heading("Each %s over time".formatted(roster.noun()));
      page.figure(roster.noun() + "s against steps", new WorkersFigure(roster, suspects).draw());
      page.note(
          (measured
                  ? "A bar's height is the distance to the aggregate on a logarithmic scale: half for the median worker's, and full for ten times that. In a gap, nothing was measured. "
                  : "")
              + "Black bars show the share of missed steps."
              + (roster.participants().size() > WorkersFigure.MOST_ROWS
                  ? " Only %s rows are drawn, those with findings first."
                      .formatted(WorkersFigure.MOST_ROWS)
                  : ""));
    }
  }

  /** Adds the tables with a row for everyone. */
  void tables(Html page) {
    if ((measured && suspects.areJudged()) || !suspects.all().isEmpty()) {
      proposals(page);
    }
    if (roster.hasRealSites()) {
      new SitesSection(roster).table(page);
    } else {
      workers.table(page);
    }
  }

  private void proposals(Html page) {
    Map<String, Function<ProposalStats, Object>> columns = new LinkedHashMap<>();
    if (measured) {
      columns.put("measured", ProposalStats::measured);
      columns.put("non-finite", ProposalStats::nonFinite);
      columns.put("norm", all -> Finding.number(all.norm()));
      columns.put("distance", all -> Finding.number(all.distance()));
      columns.put("cosine", all -> Finding.decimals(all.cosine()));
    }
    boolean weighed = roster.stats().stream().anyMatch(row -> !Float.isNaN(row.influence()));
    if (weighed) {
      columns.put("influence", all -> Finding.decimals(all.influence()));
    }
    page.table(
        "Proposals",
        Streams.concat(Stream.of(roster.noun()), columns.keySet().stream(), Stream.of("finding"))
            .toList(),
        roster.participants().stream().map(one -> cells(one, columns.values())).toList());
    if (measured) {
      page.note(
          "Norm, distance and cosine to the aggregate are means over the measured proposals. "
              + (weighed
                  ? "Influence is the weight in the aggregate, where 1 is the weight under the rule average."
                  : "This defence reported no weights, so influence is unknown."));
    }
  }

  private List<Html.Part> cells(
      Participant one, Collection<Function<ProposalStats, Object>> columns) {
    Optional<ProposalStats> all = one.stats().stream().reduce(ProposalStats::plus);
    List<Html.Part> cells = Lists.newArrayList(Html.text(one.name()));
    columns.forEach(column -> cells.add(Html.text(all.map(column).orElse(""))));
    cells.add(
        suspects
            .concern(one)
            .map(concern -> Html.folded(concern.label, Html.code(suspects.evidence(one))))
            .orElse(Html.text("")));
    return cells;
  }

  /**
   * Tells a newcomer what a finding's label means, and what to do next.
   *
   * @param noun worker or site
   * @param realSites whether the operator can revoke one
   */
  private static String advice(Concern concern, String noun, boolean realSites) {
    String removal =
        realSites
            ? "If you find no such cause, remove the site with garrison site revoke."
            : "If you find no such cause, train without that machine.";
    return switch (concern) {
      case OPPOSED_OR_OVERSIZED ->
          """
          Each %s proposes an update of the model at every step. Opposed or oversized means that \
          its proposals pointed against the majority's, or were far larger. An attack does that, \
          and so do wrong units, swapped labels and data of mostly one class. Check its data, and \
          that --f is at least the number of faulty %ss. %s\
          """
              .formatted(noun, noun, removal);
      case DEFECTIVE ->
          """
          Defective means that a %s sent values that are no finite numbers or malformed messages, \
          or lost a vote or an audit. Check its log, its hardware and its software. %s\
          """
              .formatted(noun, removal);
      case UNUSUAL ->
          """
          An unusual %s may be an honest one whose data the defence suppresses. Check how well the \
          model does on its data before you act.\
          """
              .formatted(noun);
      case ABSENT ->
          """
          An absent %s missed many steps, so the model has learnt less from its data. Check its \
          machine and its connection, or raise --step-timeout.\
          """
              .formatted(noun);
    };
  }
}
