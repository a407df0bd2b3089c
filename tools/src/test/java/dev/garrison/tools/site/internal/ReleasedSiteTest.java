package dev.garrison.tools.site.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.runner.Main;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.RunningProgram;
import dev.garrison.tools.upgrade.LatestRelease;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Takes half a minute, since it starts six JVMs of the latest release. */
@Tag("process")
@Tag("extras")
class ReleasedSiteTest extends SiteCommands {
  private static final String UNTIL =
      "--model jvm-logistic --aggregator median --f 1 --worker-momentum 0.5 --until-step ";

  /**
   * The release writes the federation, the invitations, one home and the first half of the run.
   * Then the server and site a are upgraded, while site b goes back to the release.
   */
  @Test
  @Timeout(600)
  void sitesAndServersOfBothVersionsContinueOneRun() throws Exception {
    inviteWithTheRelease();
    try (RunningProgram server =
            new RunningProgram(
                LatestRelease.program(Main.class, words(training(UNTIL + 3 + served()))));
        RunningProgram site = releasedSite("a")) {
      List<Future<Integer>> others = List.of(join("b", TABLE), join("c", TABLE));
      assertEquals(0, server.status(), server::text);
      assertEquals(0, site.status(), site::text);
      assertComplete(others);
    }
    try (RunningProgram site = releasedSite("b")) {
      List<Future<Integer>> others = List.of(join("a", TABLE), join("c", TABLE));
      train(UNTIL + 6 + served());
      assertEquals(0, site.status(), site::text);
      assertComplete(others);
    }
    assertRehearsalIsTheSame(UNTIL + 6, TABLE);
  }

  private RunningProgram releasedSite(String name) throws Exception {
    return new RunningProgram(LatestRelease.program(Site.class, words(joining(name, TABLE))));
  }

  private void inviteWithTheRelease() throws Exception {
    MoreFiles.deleteRecursively(dir.resolve("fed"), RecursiveDeleteOption.ALLOW_INSECURE);
    for (String name : NAMES) {
      Files.delete(dir.resolve(name + ".invite"));
      String command =
          "invite %s --federation @fed --address 127.0.0.1:%d --out @%1$s.invite"
              .formatted(name, port);
      Outcome outcome = Outcome.of(LatestRelease.program(Site.class, words(command)));
      assertEquals(0, outcome.status(), outcome.err());
    }
  }
}
