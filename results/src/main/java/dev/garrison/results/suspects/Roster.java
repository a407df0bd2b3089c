package dev.garrison.results.suspects;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Streams;
import com.google.common.primitives.Ints;
import dev.garrison.core.PluginSpec;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.ProposalStatsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.results.scores.DataNames;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.sites.federation.SiteStatus;
import dev.garrison.sites.federation.SitesFile;
import dev.garrison.sites.federation.Tenure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Reads from a run's folder who took part. A seat's records count for whoever had it at that step.
 */
public final class Roster {
  private static final ImmutableList<String> EVENTS =
      ImmutableList.of("missing", "late", "malformed", "excluded");

  private record Event(String name, int seat) {}

  private final Map<Event, BitSet> events = new HashMap<>();
  private final List<ProposalStats> stats;
  private final ListMultimap<Integer, ProposalStats> statsBySeat;
  private final List<WorkerRow> seats;
  private final Optional<SitesFile> sites;
  private final boolean rehearsed;
  private final List<Participant> participants;
  private final List<Scorecard.Site> scored;
  private int steps;

  /** Reads a folder that has {@code workers.csv}. */
  Roster(Path dir, Optional<PluginSpec> experiment, List<Scorecard.Site> scored)
      throws IOException {
    this.scored = scored;
    MetricsFile.read(dir.resolve("metrics.csv"), this::add);
    seats = WorkerRow.read(dir.resolve("workers.csv"));
    stats = ProposalStatsFile.read(dir);
    statsBySeat = Multimaps.index(stats, ProposalStats::worker);
    sites = SitesFile.JSON.find(dir.resolve(SitesFile.NAME));
    Optional<String> data =
        experiment
            .filter(spec -> spec.name().equals("sites"))
            .map(spec -> spec.args().get("site-data"))
            .filter(text -> !text.equals("unset"));
    rehearsed = data.isPresent();
    participants = sites.isPresent() ? sites(sites.get().sites()) : workers(data);
  }

  private void add(StepMetrics row) {
    steps = Ints.saturatedCast(row.step());
    Streams.forEachPair(
        EVENTS.stream(),
        Stream.of(row.missing(), row.late(), row.malformed(), row.excluded()),
        (event, ids) -> ids.forEach(seat -> when(event, seat).set(steps - 1)));
  }

  private BitSet when(String event, int seat) {
    return events.computeIfAbsent(new Event(event, seat), first -> new BitSet());
  }

  private BitSet when(String event, Tenure tenure) {
    BitSet during = new BitSet();
    during.set(
        Ints.saturatedCast(tenure.from()), Ints.saturatedCast(tenure.from() + stepsHeld(tenure)));
    during.and(when(event, tenure.seat()));
    return during;
  }

  private List<Participant> workers(Optional<String> siteData) {
    List<String> names =
        siteData
            .map(data ->
                DataNames.ofSites(
                    new PluginSpec("sites", ImmutableMap.of("site-data", data)), seats.size()))
            .orElse(List.of());
    return seats.stream()
        .map(row ->
            new Participant(
                Iterables.get(names, row.id(), "" + row.id()),
                Optional.empty(),
                row,
                when("missing", row.id()),
                when("excluded", row.id()),
                statsBySeat.get(row.id()),
                scored.stream().skip(row.id()).findFirst().map(site -> site.scores().evaluation())))
        .toList();
  }

  private List<Participant> sites(List<Tenure> all) {
    ListMultimap<Integer, Tenure> bySeat = Multimaps.index(all, Tenure::seat);
    return all.stream()
        .map(tenure ->
            new Participant(
                tenure.name(),
                Optional.of(tenure),
                counts(tenure, bySeat.get(tenure.seat())),
                when("missing", tenure),
                when("excluded", tenure),
                statsBySeat.get(tenure.seat()).stream()
                    .filter(row ->
                        row.first() > tenure.from()
                            && row.first() <= tenure.until().orElse(Long.MAX_VALUE))
                    .toList(),
                tenure.scores().map(Tenure.Scores::evaluation)))
        .toList();
  }

  /** Under sampling, the proposals of a seat that has changed hands are divided by time. */
  private WorkerRow counts(Tenure tenure, List<Tenure> holders) {
    WorkerRow whole = Iterables.get(seats, tenure.seat(), new WorkerRow(Map.of()));
    ToLongFunction<Tenure> there = one -> stepsHeld(one) - when("missing", one).cardinality();
    long sent =
        whole.count("on_time")
            * there.applyAsLong(tenure)
            / Math.max(1, holders.stream().mapToLong(there).sum());
    Map<String, String> cells = new HashMap<>(tenure.until().isEmpty() ? whole.cells() : Map.of());
    cells.put("worker", "" + tenure.seat());
    cells.put("on_time", "" + Math.max(when("excluded", tenure).cardinality(), sent));
    EVENTS.forEach(event -> cells.put(event, "" + when(event, tenure).cardinality()));
    return new WorkerRow(cells);
  }

  /** The number of steps for which a site has held its seat. */
  public long stepsHeld(Tenure tenure) {
    return Math.max(0, Math.min(steps, tenure.until().orElse(steps)) - tenure.from());
  }

  /**
   * The number of examples behind a site's scores; 0 if unknown. A real site, whose scores are only
   * claims too, is assumed to test on the usual fifth of its rows.
   */
  long testExamples(Participant site) {
    int id = site.counts().id();
    return id < scored.size()
        ? scored.get(id).scores().examples()
        : site.tenure().map(held -> held.examples() / 4).orElse(0L);
  }

  public List<Participant> participants() {
    return participants;
  }

  /** The rows of all participants, by window. */
  public List<ProposalStats> stats() {
    return stats;
  }

  public int steps() {
    return steps;
  }

  public boolean hasRealSites() {
    return sites.isPresent();
  }

  /** The step of the latest scores that a real site has reported. */
  public long scoredStep() {
    return ScoreEvidence.latestStep(participants);
  }

  /** What a participant is called. */
  public String noun() {
    return hasRealSites() || rehearsed ? "site" : "worker";
  }

  /** What is known of real sites beside their seats. */
  public List<SiteStatus> statuses() {
    return sites.map(SitesFile::statuses).orElse(List.of());
  }

  /** The invited sites that have not joined. */
  public List<String> awaited() {
    return sites.map(SitesFile::awaited).orElse(List.of());
  }
}
