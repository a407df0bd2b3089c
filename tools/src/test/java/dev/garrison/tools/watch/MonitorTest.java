package dev.garrison.tools.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.common.io.Closer;
import dev.garrison.core.UserException;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.RunStatus;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunFileNames;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.pages.PageServer;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitorTest {
  private static final Instant HEARTBEAT = Instant.parse("2030-01-31T12:02:00Z");
  private static final String STORED =
      """
      {"format": 1, "state": "%s", "since": "2030-01-31T11:00:00Z",
       "heartbeat": "2030-01-31T12:02:00Z", "progress": "2030-01-31T12:00:00Z",
       "step": 7, "needed": 3, "present": ["a", "b"], "absent": ["c"], "owing": ["b"],
       "notes": {"c": "left: <i>"}, "reason": "the disk is full"}\
      """;

  @TempDir private Path dir;

  private Monitor monitor(String state, int silentSeconds, int stalledAfterSeconds)
      throws IOException {
    Files.writeString(dir.resolve(RunStatus.FILE), STORED.formatted(state));
    return new Monitor(
        dir,
        Duration.ofSeconds(stalledAfterSeconds),
        Clock.fixed(HEARTBEAT.plusSeconds(silentSeconds), ZoneOffset.UTC));
  }

  /** The status code, and the body after a space. */
  private static String get(String url) throws IOException {
    HttpURLConnection call = (HttpURLConnection) URI.create(url).toURL().openConnection();
    try (InputStream body =
        call.getResponseCode() == 200 ? call.getInputStream() : call.getErrorStream()) {
      return call.getResponseCode()
          + " "
          + (body == null ? "" : new String(body.readAllBytes(), UTF_8));
    } finally {
      call.disconnect();
    }
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private PageServer serve(Monitor monitor) throws IOException {
    return new PageServer(
        "127.0.0.1:0",
        dir,
        dir,
        folder -> RunPage.of(folder, monitor.status()),
        file -> false,
        monitor.routes());
  }

  @ParameterizedTest
  @CsvSource({
    "waiting, 0, 60, 200, Waiting, 11:00",
    "training, 15, 120, 200, Training, 11:00",
    "training, 0, 119, 503, Stalled, 12:00",
    "training, 16, 60, 503, Dead, 12:02",
    "waiting, 16, 60, 503, Dead, 12:02",
    "stopped, 999, 60, 503, Stopped, 11:00",
    "failed, 999, 60, 503, Failed, 11:00",
    "complete, 999, 60, 200, Complete, 11:00"
  })
  void pageHealthAndMetricsTellTheSameState(
      String written, int silent, int stalledAfter, int code, String state, String since)
      throws IOException {
    try (PageServer server = serve(monitor(written, silent, stalledAfter))) {
      String line = state + " since 2030-01-31T" + since + ":00Z, at step 7";
      assertHas(code + " " + line, get(server.url() + "healthz"));
      assertHas(line, get(server.url()));
      assertEquals(
          List.of("garrison_run_state{state=\"" + Ascii.toLowerCase(state) + "\"} 1.0"),
          get(server.url() + "metrics")
              .lines()
              .filter(one -> one.matches("garrison_run_state.* 1.0"))
              .toList());
    }
  }

  @Test
  @SuppressWarnings("try")
  void bothPortsAnswerGetAndHeadBesideRequestsThatBrokeOff() throws Exception {
    Monitor monitor = monitor("waiting", 0, 60);
    String address = "127.0.0.1:" + FreePorts.take(1)[0];
    try (PageServer server = serve(monitor);
        MonitorPort port = new MonitorPort(address, monitor.routes());
        Closer clients = Closer.create()) {
      for (String url :
          List.of(
              server.url() + "healthz",
              server.url() + "report.html",
              "http://" + address + "/metrics")) {
        URI uri = URI.create(url);
        for (int i = 0; i < 4; i++) {
          clients
              .register(new Socket(uri.getHost(), uri.getPort()))
              .getOutputStream()
              .write("GET /metrics HTTP/1.1\r\n".getBytes(UTF_8));
        }
        Socket client = clients.register(new Socket(uri.getHost(), uri.getPort()));
        client.setSoTimeout(60_000);
        String request = uri.getPath() + " HTTP/1.1\r\nHost: " + uri.getAuthority() + "\r\n";
        client
            .getOutputStream()
            .write(
                ("HEAD " + request + "\r\nGET " + request + "Connection: close\r\n\r\n")
                    .getBytes(UTF_8));
        String answers = new String(client.getInputStream().readAllBytes(), UTF_8);
        assertTrue(answers.matches("(HTTP/1.1 200 OK\r\n(.+\r\n)+\r\n){2}(?s).+"), answers);
      }
    }
  }

  private String metrics(Monitor monitor) throws IOException {
    try (PageServer server = serve(monitor)) {
      return get(server.url() + "metrics");
    }
  }

  /** Resumes after one step, and skips all up to another. */
  private void skipSteps(int after, int until) throws IOException {
    Path file = dir.resolve("metrics.csv");
    new MetricsFile(file, after).close();
    for (int step = after + 1; step <= until; step++) {
      Files.writeString(
          file,
          step + "," + until + ",1,1,1,0,0,0,0,0,1,,1 2,,3,1,0,0,\n",
          StandardOpenOption.APPEND);
    }
  }

  private void assertSkipped(double steps, Monitor monitor) throws IOException {
    String text = metrics(monitor);
    assertHas("skipped_steps_total " + steps, text);
    assertHas("missing_proposals_total " + 2 * steps, text);
    assertHas("malformed_proposals_total " + steps, text);
  }

  @Test
  void countersFallForANewRunButNotForAResumedOne() throws IOException {
    skipSteps(0, 5);
    skipSteps(2, 3);
    skipSteps(2, 4);
    Monitor monitor = monitor("training", 0, 60);
    assertSkipped(5, monitor);
    assertTrue(RunFileNames.include(dir.resolve("metrics-totals.json")), "--overwrite removes it");
    // As under a server of an earlier release
    Files.delete(dir.resolve("metrics-totals.json"));
    assertSkipped(5, monitor);
    skipSteps(4, 6);
    assertSkipped(6, monitor);
    Files.delete(dir.resolve("metrics.csv"));
    skipSteps(0, 1);
    assertSkipped(1, monitor);
  }

  @Test
  @Tag("gate")
  void theMetricsSingleOutALiarAndOutlastADamagedRecord() throws IOException {
    Training.run(
        RunConfig.builder()
            .experiment("linreg")
            .aggregator("median")
            .learningRate("0.001")
            .workers(5)
            .declaredByzantine(1)
            .localAttack("blind-inversion,factor:100", 1)
            .steps(200)
            .runDir(dir)
            .quiet()
            .build());
    Monitor monitor = monitor("training", 0, 60);
    String text = metrics(monitor);
    RunOutcome outcome = RunOutcome.read(dir);
    var liar = Iterables.getOnlyElement(outcome.suspects());
    String label = "site=\"" + liar.name() + "\"} ";
    assertEquals(
        List.of("garrison_site_faulty{" + label + "1.0"),
        text.lines().filter(line -> line.matches("garrison_site_faulty.* 1.0")).toList());
    assertHas("site_finding{finding=\"opposed-or-oversized\"," + label + "1.0", text);
    assertHas("site_influence{" + label + liar.influence().orElseThrow(), text);
    assertHas("unreadable_files 0.0", text);
    Files.writeString(dir.resolve("run.json"), "{");
    assertHas("unreadable_files 1.0", metrics(monitor));
  }

  @Test
  @Tag("gate")
  void eachSiteHasItsOwnScores(@TempDir Path data) throws IOException {
    Path schema =
        Files.writeString(
            data.resolve("schema.json"),
            """
            {"format": 1, "inputs": "table",
             "columns": [{"name": "x", "kind": "number", "mean": 0, "deviation": 1},
                         {"name": "z", "kind": "number", "mean": 0, "deviation": 1}],
             "label": {"name": "y", "kind": "class", "classes": ["a", "b"]}}
            """);
    Path low = Files.writeString(data.resolve("low.csv"), "x,z,y\n" + "-1,0,a\n1,0,b\n".repeat(40));
    Path high =
        Files.writeString(data.resolve("high.csv"), "x,z,y\n" + "1,0,a\n-1,0,b\n".repeat(40));
    Training.run(
        RunConfig.builder()
            .option("schema", schema.toString())
            .option(
                "site-data",
                Stream.of(low, low, high)
                    .map(file -> "csv,file:" + file + ",test-file:" + file)
                    .toArray(String[]::new))
            .option("model", "jvm-logistic")
            .learningRate("fixed,initial-rate:3")
            .aggregator("median")
            .workers(3)
            .steps(20)
            .runDir(dir)
            .quiet()
            .build());
    String text = metrics(monitor("complete", 0, 60));
    var sites = RunOutcome.read(dir).workers();
    assertHas("site_score{name=\"top1-X-acc\",site=\"" + sites.get(0).name() + "\"} 1.0", text);
    assertHas("site_score{name=\"top1-X-acc\",site=\"" + sites.get(2).name() + "\"} 0.0", text);
  }

  @Test
  void aStallNamesItsSitesAndTheirTextStaysText() throws IOException {
    try (PageServer server = serve(monitor("training", 0, 60))) {
      assertHas("Not connected: c (left: &lt;i&gt;). No proposal yet from: b.", get(server.url()));
      assertHas(
          "awaited{site=\"a\"} 0.0\ngarrison_site_awaited{site=\"b\"} 1.0",
          get(server.url() + "metrics"));
      Files.writeString(dir.resolve(RunStatus.FILE), "{format: 2}");
      assertTrue(get(server.url()).matches("500 .*upgrade Garrison"));
      assertEquals(
          "500 The run's records cannot be read. The log of watch says why.\n",
          get(server.url() + "healthz"));
    }
  }

  @Test
  @SuppressWarnings("try")
  void theMonitorsPortServesNoFileAndNeitherPortServesProposals() throws IOException {
    Monitor monitor = monitor("waiting", 0, 60);
    Files.writeString(Files.createDirectory(dir.resolve("proposals")).resolve("step-1.gz"), "rows");
    String address = "127.0.0.1:" + FreePorts.take(1)[0];
    try (PageServer server = serve(monitor);
        MonitorPort port = new MonitorPort(address, monitor.routes())) {
      assertHas("404 ", get(server.url() + "proposals/step-1.gz"));
      assertHas("404 ", get(server.url() + "status.json"));
      assertHas("200 Waiting", get("http://" + address + "/healthz"));
      assertEquals("404 ", get("http://" + address + "/status.json"));
      assertThrows(UserException.class, () -> new MonitorPort(address, Map.of()));
      assertThrows(UserException.class, () -> new MonitorPort("127.0.0.1", Map.of()));
    }
  }

  @Test
  void withoutTheSecretOnlyHealthAndMetricsAnswerAndNeitherQuotesAnError() throws IOException {
    try (PageServer server = serve(monitor("failed", 0, 60))) {
      String open = URI.create(server.url()).resolve("/").toString();
      assertEquals(
          "503 Failed since 2030-01-31T11:00:00Z, at step 7. The page says why.\n",
          get(open + "healthz"));
      assertHas("200 ", get(open + "metrics"));
      for (String path : List.of("", "report.html", "status.json")) {
        assertHas("404 ", get(open + path));
      }
    }
  }
}
