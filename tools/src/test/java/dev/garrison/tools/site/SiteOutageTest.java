package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.runner.Main;
import dev.garrison.testing.ListeningSockets;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("process")
class SiteOutageTest extends SiteCommands {
  private static final String OPTIONS =
      "--model jvm-logistic --aggregator median --f 1 --until-step 60 --checkpoint-delta 10";

  /** The first process of site c never answers, so the run cannot end before the outage. */
  @Test
  @Tag("gate") // Starts two JVMs
  @Timeout(600)
  void aSiteThatIsKilledDuringAStepReturnsAndChangesNoBit() throws Exception {
    List<Future<Integer>> sites = List.of(join("a", TABLE), join("b", TABLE));
    String stuck = joining("c", TABLE + " --local-attack slow,delay:86400");
    try (RunningProgram server =
        new RunningProgram(
            OwnJvm.brief(Main.class, words(training(OPTIONS + served() + " --step-timeout 1"))))) {
      try (RunningProgram site = new RunningProgram(OwnJvm.brief(Site.class, words(stuck)))) {
        server.await("proposals, 3 are needed");
        site.signal("KILL");
        assertEquals(137, site.status());
      }
      server.await("site c: disconnected");
      assertComplete(List.of(join("c", TABLE)));
      assertEquals(0, server.status(), server::text);
    }
    assertComplete(sites);
    assertRehearsalIsTheSame(OPTIONS, TABLE);
  }

  /** The slow site keeps the run from ending before the outages are over. */
  @Test
  @Tag("long") // Starts four JVMs, and waits out a partition of 40 s
  @Timeout(600)
  void killsAndAPartitionChangeNoBit() throws Exception {
    ProcessBuilder serving =
        OwnJvm.brief(Main.class, words(training(OPTIONS + served() + " --trace")));
    ProcessBuilder third = OwnJvm.brief(Site.class, words(joining("c", TABLE)));
    try (Tunnel proxy = new Tunnel(port)) {
      List<Future<Integer>> sites =
          List.of(
              join("a", TABLE + " --local-attack slow,delay:0.1"),
              join("b", TABLE + " --proxy 127.0.0.1:" + proxy.port()));
      try (RunningProgram server = new RunningProgram(serving)) {
        try (RunningProgram site = new RunningProgram(third)) {
          server.await("step 25:");
          if (ListeningSockets.areKnown()) {
            assertEquals(Set.of(), ListeningSockets.of(site.pid()));
            assertEquals(Set.of(port), ListeningSockets.of(server.pid()));
          }
        }
        server.await("waiting for site c");
        server.signal("KILL");
        assertEquals(137, server.status());
      }
      try (RunningProgram server = new RunningProgram(serving);
          RunningProgram site = new RunningProgram(third)) {
        server.await("resuming from the checkpoint of step");
        server.await("step 40:");
        proxy.partition(Duration.ofSeconds(40));
        server.await("site b: disconnected");
        assertEquals(0, server.status(), server::text);
        assertEquals(0, site.status(), site::text);
      }
      assertComplete(sites);
    }
    assertRehearsalIsTheSame(OPTIONS, TABLE);
  }
}
