package dev.garrison.tools.watch;

import static java.util.stream.Collectors.toMap;

import com.google.common.base.Ascii;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.FaultTotals;
import dev.garrison.results.records.RunStatus;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.stored.SavedRun;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/** A run's numbers for Prometheus, from its files. */
final class RunMetrics {
  private static final String PREFIX = "garrison_";

  private final MetricSnapshots.Builder all = MetricSnapshots.builder();
  private final FaultTotals totals;
  private long step;

  /** Its times tell a run from one that replaces it. */
  private Optional<StepMetrics> firstRow = Optional.empty();

  /** Reads a folder. No counter is below that of an earlier reading of the same run. */
  RunMetrics(Path dir, Optional<RunStatus> status, Optional<RunMetrics> earlier)
      throws IOException {
    Path steps = dir.resolve("metrics.csv");
    FaultTotals now = Files.exists(steps) ? FaultTotals.read(steps, this::see) : FaultTotals.NONE;
    totals =
        earlier
            .filter(then -> firstRow.isPresent() && then.firstRow.equals(firstRow))
            .map(then -> then.totals.max(now))
            .orElse(now);
    counter("skipped_steps", "Steps without an update", totals.skipped());
    counter("missing_proposals", "Proposals that a step went without", totals.missing());
    counter("malformed_proposals", "Answers that could not be read", totals.malformed());
    gauge("step", "Steps made", status.map(some -> some.sites().step()).orElse(step));
    status.ifPresent(this::status);
    Optional<RunOutcome> outcome = outcome(dir);
    scores(outcome.map(RunOutcome::scores).orElse(Map.of()), dir.resolve("eval"));
    outcome.ifPresent(this::conclusions);
    outcome.ifPresent(this::sites);
  }

  private void see(StepMetrics row) {
    step = row.step();
    firstRow = firstRow.or(() -> Optional.of(row));
  }

  MetricSnapshots snapshots() {
    return all.build();
  }

  /** A damaged record must not hide the server's state from its monitor. */
  private Optional<RunOutcome> outcome(Path dir) {
    Optional<RunOutcome> outcome = Optional.empty();
    int unreadable;
    try {
      outcome =
          Files.exists(dir.resolve(SavedRun.FILE))
              ? Optional.of(RunOutcome.read(dir))
              : Optional.empty();
      unreadable = outcome.map(some -> some.problems().size()).orElse(0);
    } catch (IOException | UserException e) {
      LogManager.getLogger().warn("/metrics has no findings: {}", Reason.of(e));
      unreadable = 1;
    }
    gauge("unreadable_files", "Records that the findings had to do without", unreadable);
    return outcome;
  }

  /** A run that diverged concludes no scores, but still has a latest evaluation. */
  private void scores(Map<String, Double> concluded, Path file) throws IOException {
    Map<String, Double> scores =
        concluded.isEmpty() && Files.exists(file)
            ? Streams.findLast(EvaluationFile.read(file).stream())
                .<Map<String, Double>>map(line -> line.metrics())
                .orElse(concluded)
            : concluded;
    gauges("score", "The latest evaluation", "name", scores.keySet().stream(), scores::get);
  }

  private void conclusions(RunOutcome outcome) {
    gauges(
        "verdict",
        "1 for the verdict on the scored model",
        "verdict",
        Stream.of(RunOutcome.Verdict.values()).map(one -> Ascii.toLowerCase(one.name())),
        word -> Ascii.equalsIgnoreCase(word, outcome.verdict().name()) ? 1 : 0);
    gauge("warnings", "Warnings in the run's report", outcome.warnings().size());
    gauges(
        "degraded",
        "1 if the run did not do its work",
        "reason",
        outcome.degraded().stream(),
        reason -> 1);
    outcome
        .epsilon()
        .ifPresent(epsilon -> gauge("privacy_epsilon", "The epsilon of the steps made", epsilon));
  }

  private void sites(RunOutcome outcome) {
    Map<Labels, Double> findings = new HashMap<>();
    Map<Labels, Double> faulty = new HashMap<>();
    Map<Labels, Double> influence = new HashMap<>();
    Map<Labels, Double> scores = new HashMap<>();
    for (var site : outcome.workers()) {
      // Revoking a suspect ends its alert, and frees its name
      if (!site.isRevoked()) {
        Labels name = Labels.of("site", site.name());
        site.finding().ifPresent(finding -> findings.put(name.add("finding", finding), 1.0));
        faulty.merge(name, site.isFaulty() ? 1.0 : 0.0, Math::max);
        site.influence().ifPresent(weight -> influence.put(name, weight));
        site.scores().forEach((key, score) -> scores.put(name.add("name", key), score));
      }
    }
    gauges("site_finding", "1 for the gravest finding about the site", findings);
    gauges("site_faulty", "1 if its proposals were opposed, oversized or defective", faulty);
    gauges("site_influence", "Its mean weight, where 1 is that under the average", influence);
    gauges("site_score", "The latest scores that the site reports", scores);
  }

  private void status(RunStatus status) {
    gauges(
        "run_state",
        "1 for the state that the run is in",
        "state",
        Stream.of(RunStatus.State.values()).map(RunStatus.State::word),
        word -> word.equals(status.state().word()) ? 1 : 0);
    gauge(
        "state_since_timestamp_seconds", "When that state began", status.since().getEpochSecond());
    gauge(
        "heartbeat_timestamp_seconds",
        "The server's latest sign of life",
        status.heartbeat().getEpochSecond());
    gauge("sites_needed", "Sites without which the run cannot go on", status.sites().needed());
    Set<String> present = Set.copyOf(status.sites().present());
    Set<String> names = Sets.union(present, Set.copyOf(status.sites().absent()));
    Set<String> awaited = Set.copyOf(status.awaited());
    gauges(
        "site_connected",
        "1 if the site is connected",
        "site",
        names.stream(),
        name -> status.state().isAlive() && present.contains(name) ? 1 : 0);
    gauges(
        "site_awaited",
        "1 if a waiting or stalled run lacks the site",
        "site",
        names.stream(),
        name -> awaited.contains(name) ? 1 : 0);
  }

  private void counter(String name, String help, long value) {
    all.metricSnapshot(
        CounterSnapshot.builder()
            .name(PREFIX + name)
            .help(help)
            .dataPoint(CounterDataPointSnapshot.builder().value((double) value).build())
            .build());
  }

  private void gauge(String name, String help, Number value) {
    gauges(name, help, Map.of(Labels.EMPTY, value.doubleValue()));
  }

  private void gauges(
      String name, String help, String label, Stream<String> keys, ToDoubleFunction<String> value) {
    gauges(name, help, keys.collect(toMap(key -> Labels.of(label, key), value::applyAsDouble)));
  }

  private void gauges(String name, String help, Map<Labels, Double> values) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(PREFIX + name).help(help);
    values.forEach((labels, value) ->
        gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(value).build()));
    all.metricSnapshot(gauge.build());
  }
}
