package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.runner.Main;
import dev.garrison.sites.member.LogSummary;
import dev.garrison.tools.predict.Predicting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A member whose site was away, or could not save, when a run ended. */
@Tag("gate")
class MissedModelTest extends SiteCommands {
  private int server(String run, String options) throws InterruptedException {
    return Main.run(
        stop,
        words(
            "--schema @schema.json --model jvm-logistic --nb-workers 1 --aggregator average --lr 0.1 --no-progress --sites @fed --listen 127.0.0.1:%d --checkpoint-dir @%s %s"
                .formatted(port, run, options)));
  }

  private void serve(String name, String run, String options) throws Exception {
    Future<Integer> site = join(name, TABLE);
    assertEquals(0, server(run, options), printed::err);
    assertComplete(List.of(site));
    assertEquals(
        "rwx------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve(run))));
  }

  private String predictions(String model) {
    printed.reset();
    assertEquals(0, Predicting.run(words(model + " --input @b.csv")), printed::err);
    return printed.out();
  }

  private void assertSaid(String part) {
    assertTrue(printed.err().contains(part), printed::err);
  }

  /** Leaves room for the site's own files, but not for TensorFlow's, within Linux's 4,096 bytes. */
  private Path tooDeepForAnExport() throws IOException {
    Path deep = dir;
    while (deep.toString().length() < 3800) {
      deep = deep.resolve("d".repeat(200));
    }
    return Files.createDirectories(deep).resolve("h".repeat(4015 - deep.toString().length()));
  }

  @Test
  @Tag("long") // The server waits 15 s for the failed site to return
  @EnabledOnOs(OS.LINUX)
  void anOutdatedModelIsCalledSoUntilTheLaterRunDeliversItsOwn() throws Exception {
    serve("a", "first", "--until-step 2");
    Path deep = Files.move(dir.resolve("a-home"), tooDeepForAnExport());
    Future<Integer> failing =
        threads.submit(() -> {
          int status = site(joining("a", TABLE).replace("@a-home", deep.toString()));
          Files.move(deep, dir.resolve("a-home"));
          return status;
        });
    assertEquals(0, server("second", "--max-step 5"), printed::err);
    assertEquals(1, failing.get());
    assertSaid("the model cannot be saved: File name too long; correct that");

    assertEquals(predictions("@first"), predictions("@a-home"));
    assertSaid("the home's model is of run " + Iterables.getFirst(runs(), "") + ", saved at 2");
    assertSaid("may be outdated: the home joined run " + Iterables.getLast(runs()));

    serve("a", "second", "--max-step 5 --deliver-to a");
    assertEquals(predictions("@second"), predictions("@a-home"));
    assertFalse(printed.err().contains("outdated"), printed::err);

    serve("a", "first", "--until-step 2 --deliver-to a");
    assertEquals(predictions("@first"), predictions("@a-home/model"));
    assertSaid("may be outdated");
  }

  private List<String> runs() throws IOException {
    return LogSummary.read(dir.resolve("a-home")).sends().stream()
        .map(LogSummary.Sends::run)
        .filter(run -> !run.isEmpty())
        .toList();
  }

  @Test
  void onlyACompleteRunDeliversAndOnlyToMembersThoughTheyHadNoSeat() throws Exception {
    assertEquals(2, server("run", "--deliver-to b"));
    assertSaid("needs a complete run's checkpoint");
    serve("a", "run", "--until-step 2");
    serve("b", "run", "--until-step 2 --deliver-to b");
    assertEquals(predictions("@run"), predictions("@b-home"));
    assertEquals(0, LogSummary.read(dir.resolve("b-home")).updates());

    assertEquals(1, server("run", "--deliver-to c --max-wait 1"), printed::err);
    assertSaid("waiting for c to fetch");
    assertEquals(0, site("revoke c --federation @fed"));
    assertEquals(2, server("run", "--deliver-to b c"));
    assertSaid("no active site named c;");
    assertEquals(1, server("run", "--until-step 4 --max-wait 1"));
    assertEquals(2, server("run", "--until-step 4 --deliver-to b"));
    assertSaid("not complete at step 2");
  }
}
