package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("extras")
@Tag("gate")
@NeedsFonts
class BrowserIT {
  private static final String RUN =
      " --dataset blobs --aggregator krum --nb-workers 5 --nb-decl-byz-workers 1 ";
  @TempDir private Path folder;
  private Desk desk;
  private Browser browser;

  @BeforeEach
  void start() throws Exception {
    desk = Desk.in(folder);
    assumeTrue(
        Outcome.of(desk.shell("command -v chromedriver")).status() == 0,
        "there is no chromedriver");
    browser = new Browser(desk);
  }

  @AfterEach
  void end() {
    if (browser != null) {
      browser.close();
    }
  }

  private void assertFitsAndSortsBy(String column) throws Exception {
    assertEquals(
        "400 0 true",
        browser.value(
            "[document.documentElement.scrollWidth, document.querySelectorAll('[src]:not([src^=data]), link:not([href^=data])').length, document.images[0].naturalWidth > 0].join(' ')"));
    browser.tabTo("it.textContent == '" + column + "'");
    for (Comparator<Double> order :
        List.of(Comparator.<Double>naturalOrder(), Comparator.<Double>reverseOrder())) {
      browser.press(Browser.ENTER);
      List<Double> values =
          Splitter.on(' ')
              .splitToStream(
                  browser.value(
                      "(head => [...head.closest('table').tBodies[0].rows].map(row => row.cells[head.cellIndex].textContent).join(' '))(document.activeElement.parentNode)"))
              .map(Double::valueOf)
              .toList();
      assertTrue(Set.copyOf(values).size() > 1);
      assertEquals(values.stream().sorted(order).toList(), values);
    }
  }

  @Test
  void aSweepsPageLeadsToItsRuns() throws Exception {
    Files.writeString(
        folder.resolve("grid.json"),
        "{dataset: blobs, aggregator: krum, 'nb-workers': 11, 'nb-decl-byz-workers': [1, 2], attack: [none, zero], 'max-step': 5, 'learning-rate': 0.1,"
            // Enough settings for their table to get a filter
            + " 'worker-momentum': 0.5, 'worker-clip': 9, 'l2-regularize': 0.001}");
    Files.writeString(folder.resolve("ssh"), "exec bash -c \"$2\"");
    desk.run(0, "bin/sweep grid.json --on ssh:here --submit 'bash ssh'");
    assertEquals("%PDF", desk.run(0, "head -c 4 runs/sweeps/grid/breakdown.pdf").out());
    browser.open(folder.resolve("runs/sweeps/grid/report.html").toUri());
    assertEquals("grid: attack × f", browser.value("document.title"));
    assertFitsAndSortsBy("mean");
    desk.run(0, browser.value("document.querySelector('details code').textContent"));
    browser.tabTo("it.tagName == 'A'");
    browser.open(browser.value("document.activeElement.href"));
    assertFitsAndSortsBy("worker");
    browser.tabTo("it.tagName == 'INPUT'");
    browser.press("krum");
    assertEquals(
        "1",
        browser.value(
            "document.activeElement.closest('section').querySelectorAll('tbody tr:not([hidden])').length"));
  }

  @Test
  @Tag("long")
  void aRedTeamsPage() throws Exception {
    desk.run(
        0,
        "bin/redteam"
            + RUN
            + "--attacks none,zero --max-step 20 --learning-rate 0.1 --processes 1");
    browser.open(folder.resolve("redteam/redteam.html").toUri());
    assertEquals("Attacks against krum", browser.value("document.title"));
    assertFitsAndSortsBy("final");
  }

  @Test
  @Tag("long")
  void aWatchedPageFollowsItsRun() throws Exception {
    String run = "bin/runner" + RUN + "--max-step 3 --checkpoint-dir run";
    desk.run(0, run);
    try (RunningProgram watch = new RunningProgram(desk.shell("exec bin/watch run"))) {
      browser.open(watch.await("http://"));
      desk.run(0, run);
      assertEquals(
          "true",
          browser.value(
              "new Promise(done => setInterval(() => document.body.innerText.includes('Ended at step 6') && done(true), 100))"));
      watch.terminate();
      assertEquals(0, watch.status());
    }
  }
}
