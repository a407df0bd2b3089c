package dev.garrison.sites.server;

import static dev.garrison.sites.server.TestFederation.LONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.StepTimeout;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.experiments.Parameters;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whom a step waits for. A wrong wait has no end, so it shows as the test's timeout. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OverrunSitesTest {
  private static final Duration INSTANT = Duration.ofMillis(1);

  private TestFederation sites;
  private SitePool pool;
  private Parameters model;
  private volatile Duration limit = FixedTimeout.none().now();
  private volatile boolean isStopped;

  @BeforeEach
  void create(@TempDir Path dir) throws IOException {
    sites = new TestFederation(dir);
    model = Parameters.copyOf(new float[TestFederation.D]);
  }

  @AfterEach
  void close() throws IOException {
    sites.hangUp();
    pool.close();
    sites.close();
    model.close();
  }

  private void listen(Duration longestWait) throws IOException {
    StepTimeout adjustable =
        new StepTimeout() {
          @Override
          public Duration now() {
            return limit;
          }

          @Override
          public void took(Duration step) {}
        };
    pool =
        sites.pool(
            2,
            0,
            new SitePool.Patience(
                adjustable, 1, 0, () -> isStopped, Optional.of(longestWait), Optional.empty()));
    pool.listen(sites.socket, 0);
  }

  private ManagedChannel member(String name) throws IOException {
    return sites.dial(Optional.of(sites.enrol(sites.federation, name)));
  }

  private ScriptedSite join(ManagedChannel channel, boolean scores) {
    ScriptedSite site =
        new ScriptedSite(channel, ScriptedSite.hello())
            .join(Joined.newBuilder().setNoScores(!scores));
    pool.awaitReady(LONG);
    return site;
  }

  private ScriptedSite dialAgain(ScriptedSite site, ManagedChannel channel) {
    site.disconnect();
    return join(channel, true);
  }

  /** Starts a step, whose result is the seats that counted. */
  private CompletableFuture<List<Integer>> step(long step) {
    return CompletableFuture.supplyAsync(() -> {
      try (StepResults results = pool.step(step, model)) {
        return List.copyOf(Lists.transform(results.answers(), WorkerResult::worker));
      }
    });
  }

  /** Also shows that the server has read all that the site sent before. */
  private void score(ScriptedSite site, long step) {
    pool.requestScores(step, model);
    site.score(Evaluated.newBuilder().setLoss(1));
    assertEquals(1, pool.namedScores(step, model).size());
  }

  @Test
  void aSiteThatOverranIsNotAwaitedOnANewConnectionUntilItAnswersInTime() throws IOException {
    listen(LONG);
    ScriptedSite steady = join(member("steady"), false);
    ManagedChannel channel = member("stalling");
    ScriptedSite stalling = join(channel, true);
    limit = INSTANT;
    CompletableFuture<List<Integer>> first = step(0);
    steady.propose();
    assertEquals(List.of(0), first.join());

    limit = FixedTimeout.none().now();
    stalling = dialAgain(stalling, channel);
    CompletableFuture<List<Integer>> second = step(1);
    steady.propose();
    assertEquals(List.of(0), second.join());

    assertEquals(1, stalling.propose().getStep());
    score(stalling, 2);
    CompletableFuture<List<Integer>> third = step(2);
    stalling.propose();
    steady.propose();
    assertEquals(List.of(0, 1), third.join());
    CompletableFuture<List<Integer>> fourth = step(3);
    steady.propose();
    stalling.propose();
    assertEquals(List.of(0, 1), fourth.join());
  }

  @Test
  void aSiteThatDialsAgainAfterAMissedScoreHoldsUpNeitherScoresNorTheStepBehindThem()
      throws IOException {
    listen(INSTANT);
    ScriptedSite steady = join(member("steady"), false);
    ManagedChannel channel = member("stalling");
    ScriptedSite stalling = join(channel, true);
    assertEquals(List.of(), pool.namedScores(0, model));
    assertTrue(stalling.next().hasEvaluationAsked());
    assertTrue(stalling.next().hasNotice());

    stalling = dialAgain(stalling, channel);
    assertEquals(List.of(), pool.namedScores(1, model));
    CompletableFuture<List<Integer>> counted = step(1);
    steady.propose();
    assertTrue(stalling.next().hasEvaluationAsked());
    assertTrue(stalling.next().hasStep(), "a notice follows only a wait");
    assertEquals(List.of(0), counted.join());
  }

  @Test
  @Tag("gate") // A step gets 5 s after a request to stop
  void aStopDiscardsAStepThatLacksASiteWhichIsStillInTime() throws IOException {
    listen(LONG);
    ScriptedSite fast = join(member("fast"), false);
    ScriptedSite slow = join(member("slow"), false);
    CompletableFuture<List<Integer>> counted = step(0);
    fast.propose();
    assertTrue(slow.next().hasStep());
    isStopped = true;
    assertEquals(List.of(), counted.join());
  }
}
