package dev.garrison.runner.pages;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import dev.garrison.cluster.internal.federation.SiteFiles;
import dev.garrison.cluster.internal.federation.Tenure;
import dev.garrison.core.internal.UserJson;
import dev.garrison.runner.records.StepMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a run's page says about its sites. A seat's events count for whoever had it at that step.
 */
final class SitesSection {
  private static final List<String> EVENTS = List.of("missing", "late", "malformed", "excluded");

  /** Malformed messages are among the findings. */
  private static final List<String> SHOWN = List.of("missing", "late", "excluded");

  private record Site(Tenure tenure, Multiset<String> events) {
    long stepsUpTo(long step) {
      return Math.max(0, Math.min(step, tenure.until().orElse(step)) - tenure.from());
    }
  }

  private final Path dir;
  private final ListMultimap<Integer, Site> bySeat = LinkedListMultimap.create();
  private final List<UserJson> awaited;
  private final long scored;
  private long steps;

  private SitesSection(Path dir) throws IOException {
    this.dir = dir;
    Path file = dir.resolve(Tenure.FILE);
    UserJson json = SiteFiles.parse(file, Files.readString(file));
    Tenure.all(json)
        .forEach(tenure -> bySeat.put(tenure.seat(), new Site(tenure, HashMultiset.create())));
    scored =
        bySeat.values().stream()
            .flatMap(site -> site.tenure().scores().stream())
            .mapToLong(Tenure.Scores::step)
            .max()
            .orElse(0);
    awaited = json.get("awaited").items();
  }

  /** Empty for a run without sites. */
  static Optional<SitesSection> of(Path dir) throws IOException {
    return Files.exists(dir.resolve(Tenure.FILE)) && Files.exists(dir.resolve("workers.csv"))
        ? Optional.of(new SitesSection(dir))
        : Optional.empty();
  }

  /** Counts a step's events. */
  void add(StepMetrics row) {
    steps = row.step();
    Streams.forEachPair(
        EVENTS.stream(),
        Stream.of(row.missing(), row.late(), row.malformed(), row.excluded()),
        (event, seats) ->
            seats.stream()
                .flatMap(seat -> bySeat.get(seat).stream())
                .filter(site -> site.stepsUpTo(steps) > site.stepsUpTo(steps - 1))
                .forEach(site -> site.events().add(event)));
  }

  /** Adds the sites that look faulty, and a row for every site. */
  void addTo(Html page) throws IOException {
    List<WorkerRow> seats = WorkerRow.read(dir.resolve("workers.csv"));
    List<Site> sites = List.copyOf(bySeat.values());
    List<WorkerRow> counts = sites.stream().map(site -> counts(site, seats)).toList();
    Suspects suspects = new Suspects(counts, dir.resolve("disagreements.csv"));
    for (int k = 0; k < sites.size(); k++) {
      String evidence = suspects.evidence(counts.get(k));
      if (!evidence.isEmpty()) {
        page.paragraph(
            Html.text(
                "Site %s looks faulty: %s.".formatted(sites.get(k).tenure().name(), evidence)));
      }
    }
    List<String> columns =
        Streams.concat(
                Stream.of("site", "status", "seat", "steps"),
                SHOWN.stream(),
                Stream.of("examples", "accuracy", "loss"))
            .toList();
    Stream<List<?>> rows =
        Stream.concat(
            sites.stream().map(this::cells),
            awaited.stream().map(name -> List.of(name.text(), "not joined")));
    page.table(
        "Sites",
        columns,
        rows.map(
                cells ->
                    IntStream.range(0, columns.size())
                        .mapToObj(k -> Html.text(k < cells.size() ? cells.get(k) : ""))
                        .toList())
            .toList());
    page.note(
        "Examples, accuracy and loss are what each site claims about its own data. Without --test-data, the run's test scores are their medians."
            + " Excluded counts the steps at which the defence left out a site's whole proposal, which rules like median never do. It is no proof of an attack.");
  }

  /** Under sampling, the proposals of a seat that has changed hands are divided by time. */
  private WorkerRow counts(Site site, List<WorkerRow> seats) {
    int seat = site.tenure().seat();
    WorkerRow whole = Iterables.get(seats, seat, new WorkerRow(Map.of()));
    ToLongFunction<Site> there = one -> one.stepsUpTo(steps) - one.events().count("missing");
    Map<String, String> cells =
        new HashMap<>(site.tenure().until().isEmpty() ? whole.cells() : Map.of());
    cells.put("worker", "" + seat);
    cells.put(
        "on_time",
        ""
            + Math.max(
                site.events().count("excluded"),
                whole.count("on_time")
                    * there.applyAsLong(site)
                    / Math.max(1, bySeat.get(seat).stream().mapToLong(there).sum())));
    EVENTS.forEach(event -> cells.put(event, "" + site.events().count(event)));
    return new WorkerRow(cells);
  }

  private List<Object> cells(Site site) {
    Tenure tenure = site.tenure();
    long held = site.stepsUpTo(steps);
    List<Object> cells =
        Lists.newArrayList(
            tenure.name(),
            tenure.until().isPresent() ? "revoked" : tenure.present() ? "present" : "absent",
            tenure.seat(),
            held == 0 ? "none" : "%d–%d".formatted(tenure.from() + 1, tenure.from() + held));
    SHOWN.forEach(event -> cells.add(site.events().count(event)));
    cells.add(tenure.examples() == 0 ? "" : tenure.examples());
    tenure
        .scores()
        .ifPresent(
            scores -> {
              OptionalDouble accuracy = scores.evaluation().accuracy();
              cells.add(
                  accuracy.isEmpty()
                      ? ""
                      : String.format(Locale.ROOT, "%.4f", accuracy.getAsDouble()));
              cells.add(
                  String.format(Locale.ROOT, "%.4g", scores.evaluation().loss())
                      + (scores.step() < scored ? " at step " + scores.step() : ""));
            });
    return cells;
  }
}
