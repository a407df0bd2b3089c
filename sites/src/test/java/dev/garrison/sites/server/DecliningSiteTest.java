package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.ArrivalWindow;
import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.proto.Answered;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.SiteMethods;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The site in seat 1 answers without a proposal. */
@Timeout(600)
class DecliningSiteTest {
  @TempDir private Path dir;

  /** Answers some requests without values, and later ones with zeros. */
  private static final class Site extends ClientCall.Listener<Frame<ToNode>>
      implements Outbox.Line<ToServer> {
    final List<Long> asked = new CopyOnWriteArrayList<>();
    private final ClientCall<Frame<ToServer>, Frame<ToNode>> call;
    private final Outbox<ToServer> outbox = new Outbox<>(this);
    final CompletableFuture<Status> end = new CompletableFuture<>();
    private final int failures;
    private final boolean malformed;

    Site(TestFederation sites, int failures, boolean malformed) throws IOException {
      this.failures = failures;
      this.malformed = malformed;
      call =
          sites
              .dial(Optional.of(sites.enrol(sites.federation, "unwilling")))
              .newCall(SiteMethods.JOIN, CallOptions.DEFAULT);
      call.start(this, new Metadata());
      call.request(Integer.MAX_VALUE);
      outbox.send(ToServer.newBuilder().setHello(ScriptedSite.hello().clearFeatures()).build());
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void send(Frame<ToServer> frame) {
      call.sendMessage(frame);
    }

    @Override
    public void onMessage(Frame<ToNode> frame) {
      if (frame instanceof Frame.Control<ToNode> control) {
        if (control.message().hasFilePart()) {
          outbox.send(ToServer.newBuilder().setJoined(Joined.newBuilder().setExamples(1)).build());
        } else if (control.message().hasStep()) {
          answer(control.message().getStep().getStep());
        }
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      end.complete(status);
    }

    private void answer(long step) {
      asked.add(step);
      boolean sends = asked.size() > failures;
      if (sends) {
        outbox.send(
            PieceHeader.proposal(1),
            step,
            PieceSource.of(new float[TestFederation.D]),
            TestFederation.D,
            () -> {});
      }
      outbox.send(
          ToServer.newBuilder()
              .setAnswered(
                  Answered.newBuilder().setWorker(1).setStep(step).setSent(sends || malformed))
              .build());
    }
  }

  private static SitePool pool(TestFederation sites, Duration limit, boolean asynchronous)
      throws IOException {
    SitePool pool =
        sites.pool(
            2,
            0,
            new SitePool.Patience(
                FixedTimeout.none(),
                2,
                0,
                () -> false,
                Optional.of(limit),
                asynchronous ? Optional.of(new ArrivalWindow(2, age -> 1)) : Optional.empty()));
    pool.listen(sites.socket, 0);
    return pool;
  }

  private static int proposals(SitePool pool) {
    pool.awaitReady(TestFederation.LONG);
    try (Parameters zero = Parameters.copyOf(new float[TestFederation.D]);
        StepResults results = pool.step(7, zero)) {
      return results.answers().size();
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true"})
  @Tag("gate")
  void itIsAskedAgainUntilItSends(boolean malformed, boolean asynchronous) throws Exception {
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = pool(sites, TestFederation.LONG, asynchronous)) {
      Future<Boolean> honest = sites.join(sites.invite("honest"));
      Site site = new Site(sites, 2, malformed);
      assertEquals(2, proposals(pool));
      assertEquals(List.of(7L, 7L, 7L), site.asked);
      assertEquals(malformed ? 2 : 0, pool.counts().get(1).malformed());
      pool.complete();
      assertTrue(honest.get());
    }
  }

  @Test
  void oneThatIsNotNeededIsAskedOnceAndHearsHowLittleItCounted() throws Exception {
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = sites.pool(2, 0)) {
      pool.listen(sites.socket, 0);
      Future<Boolean> honest = sites.join(sites.invite("honest"));
      Site site = new Site(sites, 10, false);
      for (int step = 0; step <= 10; step++) {
        assertEquals(step < 10 ? 1 : 2, proposals(pool));
      }
      pool.complete();
      assertTrue(honest.get() && site.end.get().isOk());
      String remark = site.end.get().getDescription();
      assertTrue(remark.matches(".* only 1 of 11 steps; .*--step-timeout.*"), remark);
    }
  }

  @Test
  void theWaitHasALimitAndMembersHearOfAFailedRun() throws IOException {
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = pool(sites, Duration.ofMillis(700), false)) {
      Future<Boolean> honest = sites.join(sites.invite("honest"));
      Site site = new Site(sites, Integer.MAX_VALUE, false);
      String message = assertThrows(UncheckedIOException.class, () -> proposals(pool)).getMessage();
      assertTrue(
          message.matches("--max-wait: gave up .*step 7: waiting for .*unwilling.*"), message);
      // The pauses last at least 50, 100, 200 and 400 ms, and a slow machine only lengthens them
      assertTrue(site.asked.size() <= 5, site.asked::toString);
      pool.fail("most steps were skipped");
      TestFederation.assertRefused("the run is over, but most steps were skipped", honest);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  @Tag("gate")
  void aStepThatItKeepsDecliningCanBeSkipped(boolean asynchronous, int left) throws Exception {
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = pool(sites, TestFederation.LONG, asynchronous)) {
      pool.skipDeclinedSteps();
      Future<Boolean> honest = sites.join(sites.invite("honest"));
      Site site = new Site(sites, Integer.MAX_VALUE, false);
      assertEquals(left, proposals(pool));
      // It is asked further while the other site computes
      assertTrue(site.asked.size() >= 4, site.asked::toString);
      pool.complete();
      assertTrue(honest.get());
    }
  }
}
