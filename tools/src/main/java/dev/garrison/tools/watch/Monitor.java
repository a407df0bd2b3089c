package dev.garrison.tools.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteSource;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.garrison.core.Reason;
import dev.garrison.results.records.RunStatus;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.process.HttpPort;
import dev.garrison.runner.stored.SavedRun;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/** Answers {@code /metrics} and {@code /healthz} for one run. Any thread. */
final class Monitor {
  private record Answer(int status, String type, String text) {
    static Answer line(int status, String text) {
      return new Answer(status, "text/plain; charset=utf-8", text + "\n");
    }
  }

  private interface Route {
    Answer get() throws IOException;
  }

  private final Path dir;
  private final Duration stalledAfter;
  private final Clock clock;

  /**
   * What was last served, since a server of an earlier release stores no totals when it resumes.
   */
  @GuardedBy("this")
  private Optional<RunMetrics> latest = Optional.empty();

  Monitor(Path dir, Duration stalledAfter, Clock clock) {
    this.dir = dir;
    this.stalledAfter = stalledAfter;
    this.clock = clock;
  }

  Optional<RunStatus> status() {
    return RunStatus.read(dir).map(written -> written.at(clock.instant(), stalledAfter));
  }

  Map<String, HttpHandler> routes() {
    return Map.of(
        "/metrics",
        exchange -> send(exchange, this::metrics),
        "/healthz",
        exchange -> send(exchange, this::health));
  }

  private synchronized Answer metrics() throws IOException {
    RunMetrics metrics = new RunMetrics(dir, status(), latest);
    latest = Optional.of(metrics);
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
    writer.write(text, metrics.snapshots());
    return new Answer(200, writer.getContentType(), text.toString(UTF_8));
  }

  private Answer health() throws IOException {
    Optional<RunStatus> status = status();
    if (status.isPresent()) {
      RunStatus now = status.get();
      // An error may quote paths and data, so only the page has it
      String text =
          now.state() == RunStatus.State.FAILED
              ? "Failed since %s, at step %s. The page says why."
                  .formatted(now.since(), now.sites().step())
              : now.text();
      return Answer.line(now.state().isHealthy() ? 200 : 503, text);
    }
    // Without a heartbeat, only the records tell
    SavedRun run = SavedRun.read(dir);
    if (run.hasEnded()) {
      return Degradation.of(run)
          .map(found ->
              Answer.line(
                  503,
                  (found.kind() == Degradation.Kind.STOPPED ? "Unfinished: " : "Failed: ")
                      + found.why()))
          .orElse(Answer.line(200, "Ended."));
    }
    Instant last = Files.getLastModifiedTime(dir.resolve("metrics.csv")).toInstant();
    return Duration.between(last, clock.instant()).compareTo(stalledAfter) > 0
        ? Answer.line(503, "Stalled or dead since " + last + ".")
        : Answer.line(200, "Training.");
  }

  private static void send(HttpExchange exchange, Route route) throws IOException {
    Answer answer;
    try {
      answer = route.get();
    } catch (IOException | RuntimeException e) {
      LogManager.getLogger().warn("the run's records cannot be read: {}", Reason.of(e));
      answer = Answer.line(500, "The run's records cannot be read. The log of watch says why.");
    }
    byte[] body = answer.text().getBytes(UTF_8);
    HttpPort.send(exchange, answer.status(), answer.type(), ByteSource.wrap(body), body.length);
  }
}
