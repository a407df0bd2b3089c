package dev.garrison.sites.server;

import static dev.garrison.sites.server.ScriptedSite.hello;
import static dev.garrison.sites.server.TestFederation.LONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WithheldLoss;
import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.sites.proto.Leaving;
import dev.garrison.cluster.sites.proto.Pending;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.SiteScores;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server's side of the protocol. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SiteProtocolTest {
  private TestFederation sites;
  private SitePool pool;

  @BeforeEach
  void create(@TempDir Path dir) throws IOException {
    sites = new TestFederation(dir);
  }

  @AfterEach
  void close() throws IOException {
    sites.hangUp();
    pool.close();
    sites.close();
  }

  private void listen(int seats, Duration longestWait) throws IOException {
    pool =
        sites.pool(
            seats,
            0,
            new SitePool.Patience(
                FixedTimeout.none(),
                1,
                0,
                () -> false,
                Optional.of(longestWait),
                Optional.empty()));
    pool.listen(sites.socket, 0);
  }

  private ManagedChannel member(String name) throws IOException {
    return sites.dial(Optional.of(sites.enrol(sites.federation, name)));
  }

  private ScriptedSite joined(ManagedChannel channel, Hello.Builder hello, boolean scores) {
    ScriptedSite site =
        new ScriptedSite(channel, hello).join(Joined.newBuilder().setNoScores(!scores));
    pool.awaitReady(LONG);
    return site;
  }

  private Parameters model(float first) {
    Parameters model = Parameters.copyOf(Arrays.copyOf(new float[] {first}, TestFederation.D));
    sites.closer.register(model::close);
    return model;
  }

  private CompletableFuture<StepResults> step(long step, Parameters model) {
    return CompletableFuture.supplyAsync(() -> pool.step(step, model));
  }

  private CompletableFuture<Void> finish(long step, Parameters model) {
    return CompletableFuture.runAsync(() -> {
      pool.deliver(step, model);
      pool.complete();
    });
  }

  private static void assertEnds(ScriptedSite site, Status.Code code, String text) {
    Status status = site.end.join();
    assertEquals(code, status.getCode(), status::toString);
    assertTrue(status.getDescription().contains(text), status::toString);
  }

  @Test
  void whatEitherEndLacksIsRefusedByName() throws IOException {
    pool = sites.pool(1, 0.5f);
    pool.listen(sites.socket, 0);
    ManagedChannel channel = member("a");
    assertEnds(
        new ScriptedSite(channel, hello().clearCodecs()),
        Status.Code.FAILED_PRECONDITION,
        "the stage momentum and the codec float32");
    assertEnds(
        new ScriptedSite(channel, hello().addRequiredFeatures("mask\ning")),
        Status.Code.FAILED_PRECONDITION,
        "the feature mask?ing");
    assertEnds(
        new ScriptedSite(channel, Hello.newBuilder().addProtocols(1)),
        Status.Code.FAILED_PRECONDITION,
        "the site speaks only protocol 1");
  }

  @Test
  void onlyAResumedRunKeepsItsIdentity() throws IOException {
    Optional<Credentials> own = Optional.of(sites.enrol(sites.federation, "a"));
    listen(1, LONG);
    Task first = new ScriptedSite(sites.dial(own), hello()).task();
    assertTrue(first.getRun().matches("[0-9a-f]{32}") && !first.hasPlannedSteps());
    assertEquals(List.of("same-model"), first.getFeaturesList());
    Map<String, float[]> saved = pool.state();
    sites.hangUp();
    pool.close();
    pool = sites.pool(1, 0);
    pool.restore(saved);
    pool.plan(OptionalLong.of(50), 3);
    pool.listen(sites.socket, 20);
    assertEquals(
        first.toBuilder().setCurrentStep(20).setPlannedSteps(50).setLocalSteps(3).build(),
        new ScriptedSite(sites.dial(own), hello()).task());
    sites.hangUp();
    pool.close();
    listen(1, LONG);
    assertNotEquals(first.getRun(), new ScriptedSite(sites.dial(own), hello()).task().getRun());
  }

  @Test
  void eachModelTravelsOnceAndOnlyToThoseWhoNeedIt() throws IOException {
    listen(3, LONG);
    ScriptedSite judge =
        joined(member("judge"), hello().clearStages().addRequiredFeatures("evaluate-only"), true);
    ScriptedSite keeps = joined(member("keeps"), hello(), true);
    ScriptedSite forgets = joined(member("forgets"), hello().clearFeatures(), true);
    ScriptedSite quiet = joined(member("quiet"), hello().clearFeatures(), false);
    assertEquals(List.of("keeps", "forgets", "quiet"), pool.attendance().present());
    for (int step = 0; step <= 2; step++) {
      Parameters model = model(step);
      pool.requestScores(step, model);
      Stream.of(judge, keeps, forgets)
          .forEach(site -> site.score(Evaluated.newBuilder().putMetrics("auc", 0.75)));
      if (step < 2) {
        CompletableFuture<StepResults> results = step(step, model);
        assertEquals(
            List.of(true, false, false),
            Stream.of(keeps, forgets, quiet).map(site -> site.propose().getSameModel()).toList());
        assertEquals(
            3,
            results.join().answers().stream().filter(one -> WithheldLoss.is(one.loss())).count());
      }
      assertEquals(
          Collections.nCopies(3, Map.of("auc", 0.75)),
          Lists.transform(pool.namedScores(step, model), SiteScores::metrics));
    }
    CompletableFuture<Void> finished = finish(2, model(2));
    List<ScriptedSite> all = List.of(judge, keeps, quiet, forgets);
    all.forEach(site -> site.confirm(""));
    finished.join();
    all.forEach(site -> assertTrue(site.end.join().isOk()));
    all.subList(0, 3).forEach(site -> assertEquals(List.of(0f, 1f, 2f), site.models));
    assertEquals(List.of(0f, 0f, 1f, 1f, 2f, 2f), forgets.models);
    assertEquals(Map.of(), pool.notes());
  }

  @Test
  @Tag("gate")
  void theOperatorHearsWhyASiteWaitsOrLeaves() throws IOException {
    listen(2, LONG);
    ScriptedSite other = joined(member("other"), hello(), false);
    ManagedChannel channel = member("a");
    ToServer.Builder pending =
        ToServer.newBuilder().setPending(Pending.newBuilder().setReason("approval"));
    ScriptedSite endless = new ScriptedSite(channel, hello());
    IntStream.range(0, 11).forEach(count -> endless.say(pending));
    assertEnds(endless, Status.Code.INVALID_ARGUMENT, "malformed");
    assertEquals(Map.of("a", "has not joined yet: approval"), pool.notes());
    ScriptedSite site = new ScriptedSite(channel, hello());
    site.say(pending);
    site.join(Joined.newBuilder());
    pool.awaitReady(LONG);
    CompletableFuture<StepResults> results = step(0, model(0));
    assertTrue(site.next().hasStep());
    assertEquals(List.of("other", "a"), pool.attendance().owing());
    site.say(ToServer.newBuilder().setLeaving(Leaving.newBuilder().setReason("budget\nspent")));
    other.propose();
    assertEquals(1, results.join().answers().size());
    assertEnds(site, Status.Code.FAILED_PRECONDITION, "it has left");
    assertEquals(Map.of("a", "it has left: budget?spent"), pool.notes());
  }

  @Test
  void aStallingSiteHoldsOneEvaluationAndTheDeliveryOnlyUntilTheLimit() throws IOException {
    listen(1, Duration.ofMillis(1));
    ScriptedSite site = joined(member("a"), hello(), true);
    assertEquals(List.of(), pool.namedScores(0, model(0)));
    assertEquals(List.of(), pool.namedScores(1, model(1)));
    finish(1, model(1)).join();
    assertTrue(site.next().hasEvaluationAsked());
    assertTrue(
        site.next()
            .getNotice()
            .getText()
            .matches("this site did not score step 0 .*--step-timeout.*"));
    assertTrue(site.next().hasFinalModel());
    assertEnds(site, Status.Code.OK, "did not confirm the final model");
    assertEquals(List.of(0f, 1f), site.models);
  }

  @Test
  void aSiteThatReturnsDuringTheDeliveryGetsTheModelAgain() throws IOException {
    listen(1, LONG);
    ManagedChannel channel = member("a");
    ScriptedSite first = joined(channel, hello(), false);
    CompletableFuture<Void> finished = finish(5, model(5));
    assertTrue(first.next().hasFinalModel());
    first.disconnect();
    ScriptedSite second = new ScriptedSite(channel, hello()).join(Joined.newBuilder());
    assertEquals(5, second.confirm("disk full").getStep());
    finished.join();
    assertEnds(second, Status.Code.OK, "disk full");
    assertEquals(List.of(5f), second.models);
    assertEquals(Map.of("a", "could not keep the final model: disk full"), pool.notes());
  }

  @Test
  void aSiteThatKeepsMissingStepsIsToldDuringTheRun() throws IOException {
    pool =
        sites.pool(
            2,
            0,
            new SitePool.Patience(
                new FixedTimeout(Duration.ofMillis(1)),
                1,
                0,
                () -> false,
                Optional.of(LONG),
                Optional.empty()));
    pool.listen(sites.socket, 0);
    ScriptedSite fast = joined(member("fast"), hello(), false);
    ScriptedSite slow = joined(member("slow"), hello(), false);
    for (int step = 0; step < 10; step++) {
      CompletableFuture<StepResults> results = step(step, model(0));
      fast.propose();
      results.join().close();
    }
    assertTrue(slow.next().hasStep());
    assertTrue(
        slow.next().getNotice().getText().matches(".* only 0 of 10 steps; .*--step-timeout.*"));
  }
}
