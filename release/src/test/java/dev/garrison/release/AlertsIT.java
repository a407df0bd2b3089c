package dev.garrison.release;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.GsonBuilder;
import dev.garrison.testing.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped alert rules, evaluated by Prometheus on series with one value a minute. */
@Tag("process")
@Tag("extras")
@Tag("gate")
class AlertsIT {
  private static final String LOOP = "GarrisonServerRestarting";
  private static final String WAITING = "run_state{state='waiting'}";
  private static final String SINCE = "state_since_timestamp_seconds";

  @TempDir private Path folder;

  /** Checks whether an alert fires at any time of seven hours. */
  private void check(String alert, boolean fires, Map<String, String> series) throws Exception {
    Desk desk = Desk.in(Files.createTempDirectory(folder, "desk"));
    assumeTrue(Outcome.of(desk.shell("command -v promtool")).status() == 0, "there is no promtool");
    Map<String, ?> expectation =
        Map.of(
            "expr",
            "max(max_over_time(ALERTS{alertstate='firing',alertname='%s'}[7h])) or vector(0)"
                .formatted(alert),
            "eval_time",
            "7h",
            "exp_samples",
            List.of(Map.of("labels", "{}", "value", fires ? 1 : 0)));
    Map<String, ?> test =
        Map.of(
            "interval",
            "1m",
            "input_series",
            series.entrySet().stream()
                .map(one ->
                    Map.of("series", "garrison_" + one.getKey(), "values", one.getValue().strip()))
                .toList(),
            "promql_expr_test",
            List.of(expectation));
    Files.writeString(folder.resolve("alerts.yml"), Desk.read("examples/operating/alerts.yml"));
    Files.writeString(
        folder.resolve("test.yml"),
        new GsonBuilder()
            .create()
            .toJson(Map.of("rule_files", List.of("alerts.yml"), "tests", List.of(test))));
    desk.run(0, "promtool test rules ../test.yml");
  }

  @Test
  void aCrashLoopFiresWhicheverStatesTheScrapesSee() throws Exception {
    check(LOOP, true, Map.of(WAITING, "0 1 0 ".repeat(4)));
    check(LOOP, true, Map.of("run_state{state='dead'}", "0 1 0 ".repeat(4)));
    check(LOOP, true, Map.of(SINCE, "0+60x20"));
    check(LOOP, true, Map.of("step", "100+1x50 ".repeat(8)));
  }

  @Test
  void aFewRestartsOrSlowStepsAreNoCrashLoop() throws Exception {
    check(
        LOOP,
        false,
        Map.of(WAITING, "1 0 1 0 1 0x400", SINCE, "0+1x7 7x400", "step", "9 5 9 5+1x400"));
    check(LOOP, false, Map.of("step", "0+1x80 70+1x80 140+1x80 210+1x80 280+1x99"));
    check(LOOP, false, Map.of(SINCE, "0+60x99", "run_state{state='stalled'}", "0 1 ".repeat(50)));
  }

  @Test
  void onlyAFaultySiteIsReported() throws Exception {
    check("GarrisonSiteSuspect", true, Map.of("site_faulty{site='a'}", "0 0 1"));
    check(
        "GarrisonSiteSuspect",
        false,
        Map.of("site_faulty{site='a'}", "0x9", "site_finding{site='a',finding='unusual'}", "1x9"));
  }
}
