package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.proto.Answered;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.sites.federation.Federation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutgoingFilterTest {
  @TempDir private Path folder;

  @Test
  void theTextOfAFailedStepStaysAtTheSite() throws IOException {
    assertEquals(Departure.UNDISCLOSED, failedStep(MemberOptions.DEFAULTS).getProblem());
  }

  @Test
  void theComputingTimeStaysAtTheSite() throws IOException {
    assertFalse(failedStep(MemberOptions.DEFAULTS).hasComputeNanos());
  }

  @Test
  void aSiteWithABudgetLeavesInsteadOfReportingAFailedStep() {
    MemberOptions budgeted =
        MemberOptions.DEFAULTS.withBudget(PrivacyBudget.parse("epsilon:3,delta:1e-5"));
    assertThrows(Departure.class, () -> failedStep(budgeted));
  }

  /** What the server gets of a step that failed on one row. */
  private Answered failedStep(MemberOptions options) throws IOException {
    SiteHome home =
        new SiteHome(
            folder.resolve("home"),
            Federation.create(folder.resolve("federation"), Clock.systemUTC())
                .invite("zurich", HostAndPort.fromParts("127.0.0.1", 7443), Duration.ofDays(1)));
    Path table = Files.writeString(folder.resolve("rows.csv"), "age,ill\n50,no\n61,yes\n47,no\n");
    try (Closer closer = Closer.create()) {
      PluginRegistry registry = TestRuns.registry();
      SiteData data = new SiteData(registry, PluginSpec.of("csv").set("file", table.toString()));
      SitePolicy policy = new SitePolicy(registry, data, 1000, false, false, Optional.empty());
      SiteLog log = closer.register(new SiteLog(home.folder()));
      OutgoingFilter filter =
          new OutgoingFilter(log, Consent.open(home, policy, options, log, closer));
      Answered failed =
          Answered.newBuilder().setProblem("the age 61 overflows").setComputeNanos(61).build();
      Frame<ToServer> sent =
          filter.pass(new Frame.Control<>(ToServer.newBuilder().setAnswered(failed).build()));
      return ((Frame.Control<ToServer>) sent).message().getAnswered();
    }
  }
}
