package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.Main;
import dev.garrison.runner.outcome.RunOutcome;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A federation with the default waits. Its sites train on 85 rows, of which c has 18. */
@Tag("gate")
class AllMembersTest extends SiteCommands {
  private int server(String options) throws InterruptedException {
    return Main.run(
        stop,
        words(
            training(
                "--model jvm-logistic --aggregator average --until-step 3 --sites @fed --listen 127.0.0.1:%d --checkpoint-dir @real %s"
                    .formatted(port, options))));
  }

  private static void assertContains(String text, String part) {
    assertTrue(text.contains(part), text);
  }

  @Test
  void aRunBeginsWithAllInvitedSitesAndSaysWhomItAwaits() throws Exception {
    var _ = join("a", TABLE);
    var _ = join("b", TABLE);
    assertEquals(1, server("--max-wait 2"), printed::err);
    assertTrue(
        printed
            .err()
            .matches(
                "(?s).*gave up [^\n]*waiting for [ab, ]*c: . of 3 seats are taken, and the run needs 3.*"),
        printed::err);
  }

  @Test
  void aSlowSiteCountsAtEveryStepAndIsNamedForItsPace() throws Exception {
    // An adaptive timeout waits 2 s for it
    List<Future<Integer>> sites =
        List.of(
            join("a", TABLE), join("b", TABLE), join("c", TABLE + " --local-attack slow,delay:3"));
    assertEquals(0, server(""), printed::err);
    assertComplete(sites);

    assertEquals(List.of(3, 3, 3), Lists.transform(metrics("real"), StepMetrics::proposals));
    assertContains(printed.err(), "site c sets the pace");
    assertContains(Files.readString(dir.resolve("real/report.html")), "site c sets the pace");
    assertContains(printed.out(), " members=3 rows=85 ");
    RunOutcome outcome = RunOutcome.read(dir.resolve("real"));
    assertEquals(
        Collections.min(
            Lists.transform(outcome.workers(), site -> site.scores().get("top1-X-acc"))),
        outcome.scores().get("worst-site-accuracy"));
    assertContains(printed.out(), " worst-site-accuracy=");
  }

  @Test
  void aLostSiteDegradesTheRunButIsNoSuspectAndKeepsTheModelFromNobody() throws Exception {
    List<Future<Integer>> sites =
        List.of(join("a", TABLE), join("b", TABLE), join("c", TABLE + " --local-attack silent"));
    assertEquals(3, server("--export-dir @export"), printed::err);
    assertComplete(sites);

    assertTrue(Files.isDirectory(dir.resolve("a-home/model")));
    assertTrue(Files.isDirectory(dir.resolve("export")));
    assertContains(printed.out(), "absent: Site c is absent");
    assertFalse(printed.out().contains("suspects:"), printed::out);
    RunOutcome outcome = RunOutcome.read(dir.resolve("real"));
    assertEquals(Optional.of("unused-rows"), outcome.degraded());
    assertEquals(List.of(), outcome.suspects());
    assertContains(outcome.degradedReason().orElseThrow(), "site c missed most steps");
    assertContains(printed.out(), " members=2 rows=67 degraded=unused-rows ");

    printed.reset();
    assertEquals(3, server(""), printed::err);
    assertContains(printed.out(), " members=2 rows=67 degraded=unused-rows ");
    Future<Integer> late = join("c", TABLE);
    assertEquals(3, server("--deliver-to c"), printed::err);
    assertComplete(List.of(late));
  }
}
