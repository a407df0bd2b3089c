package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.testing.FreePorts;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The files of examples/operating, with the real systemd, Prometheus and browser. */
@Tag("process")
@Tag("extras")
@Tag("gate")
@NeedsFonts
class OperatingIT {
  private static final String FILES = "examples/operating/";
  private static final String TABLE = "csv,file:examples/tables/members.csv";

  @TempDir private Path folder;
  private Desk desk;

  @BeforeEach
  void start() throws IOException {
    desk = Desk.in(folder);
  }

  private void need(String program) throws Exception {
    assumeTrue(
        Outcome.of(desk.shell("command -v " + program)).status() == 0, "there is no " + program);
  }

  @Test
  void systemdAcceptsTheUnits() throws Exception {
    need("systemd-analyze");
    // A misspelt key is only a warning
    String warnings = desk.run(0, "systemd-analyze verify " + FILES + "*.service").err();
    assertFalse(warnings.contains("garrison"), warnings);
  }

  /** Runs a unit's command for the instance {@code one}. */
  private RunningProgram service(String unit, String options) throws IOException {
    String command =
        Desk.all("ExecStart=(.*)", Desk.read(FILES + "garrison-" + unit + "@.service")).get(0);
    return new RunningProgram(
        desk.shell("exec " + command.replace("%i", "one").replaceFirst("\\$\\w*OPTIONS", options)));
  }

  /** Waits until an expression's text has a part, and returns that text. */
  private static String await(Browser browser, String expression, String part) throws Exception {
    return browser.value(
        "new Promise(done => { const poll = setInterval(async () => { const text = %s; if (text.includes('%s')) { clearInterval(poll); done(text); } }, 500); })"
            .formatted(expression, part));
  }

  private static String awaitState(Browser browser, String state) throws Exception {
    return await(browser, "document.querySelector('main p').innerText", state + " since");
  }

  /** Slow, since a server counts as dead only after 15 s of silence. */
  @Test
  @Timeout(600)
  @Tag("long")
  void aStallFiresTheAlertAndLooksUnlikeAKilledServer() throws Exception {
    need("chromedriver");
    need("prometheus");
    List<String> addresses =
        IntStream.of(FreePorts.take(3)).mapToObj(port -> "127.0.0.1:" + port).toList();
    desk.run(
        0,
        "garrison data "
            + TABLE
            + ",label:renewed,drop:member,missing:mean --write-schema schema.json");
    desk.run(0, "garrison site invite one --federation fed --address " + addresses.get(0));
    try (RunningProgram server =
        service(
            "server",
            "--schema schema.json --nb-workers 1 --aggregator average --until-step 100000000 --listen "
                + addresses.get(0))) {
      String line = server.await("waiting for one");
      assertTrue(line.matches("info: \\d{4}-\\d\\d-\\d\\dT[\\d:]{8}Z waiting .*"), line);
      try (RunningProgram watch =
              service("watch", "--stalled-after 3s --serve " + addresses.get(1));
          Browser browser = new Browser(desk)) {
        String page = watch.await("http://");
        browser.open(page);
        assertTrue(awaitState(browser, "Waiting").endsWith("Not connected: one."));
        try (RunningProgram site = service("site", "--proxy none --data " + TABLE)) {
          site.await("will train");
          awaitState(browser, "Training");
        }
        assertTrue(awaitState(browser, "Stalled").contains("The server is alive"));
        assertAlertFires(browser, addresses.get(1), addresses.get(2));
        browser.open(page);
        assertTrue(awaitState(browser, "Stalled").contains("Not connected: one"));
        server.signal("KILL");
        awaitState(browser, "Dead");
        assertEquals("503", browser.value("fetch('/healthz').then(answer => answer.status)"));
      }
    }
  }

  private void assertAlertFires(Browser browser, String target, String own) throws Exception {
    Files.writeString(
        folder.resolve("prometheus.yml"),
        Desk.read(FILES + "prometheus.yml").replace("127.0.0.1:7444", target).replace("15s", "3s"));
    Files.writeString(folder.resolve("alerts.yml"), Desk.read(FILES + "alerts.yml"));
    try (RunningProgram prometheus =
        new RunningProgram(
            desk.shell(
                "exec prometheus --config.file=prometheus.yml --storage.tsdb.path=series --web.listen-address="
                    + own))) {
      prometheus.await("Server is ready");
      browser.open("http://" + own + "/-/ready");
      String alerts =
          await(
              browser,
              "(await (await fetch('/api/v1/alerts')).json()).data.alerts.map(one => one.labels.alertname + ' ' + one.state).sort().join()",
              "GarrisonRunStalled firing,GarrisonSiteAbsent");
      assertEquals("GarrisonRunStalled firing,GarrisonSiteAbsent pending", alerts);
      prometheus.terminate();
      assertEquals(0, prometheus.status());
    }
  }
}
