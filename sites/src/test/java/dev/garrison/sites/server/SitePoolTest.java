package dev.garrison.sites.server;

import static dev.garrison.sites.server.TestFederation.LONG;
import static dev.garrison.sites.server.TestFederation.TABLE;
import static dev.garrison.sites.server.TestFederation.assertRefused;
import static dev.garrison.sites.server.TestFederation.frame;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import com.google.common.primitives.Floats;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.federation.SiteMethods;
import dev.garrison.testing.Tier;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test runs beside an honest site in seat 0, which it must not disturb. */
class SitePoolTest {
  private static final byte[] HELLO =
      frame(
          ToServer.newBuilder()
              .setHello(ScriptedSite.hello().clearFeatures().addStages("momentum")));
  private static final byte[] JOINED =
      frame(ToServer.newBuilder().setJoined(Joined.newBuilder().setExamples(-1)));

  private TestFederation sites;
  private SitePool pool;
  private Invitation invitation;
  private Future<Boolean> honest;

  @BeforeEach
  void start(@TempDir Path dir) throws IOException {
    sites = new TestFederation(dir);
    pool = sites.pool(2, 0.5f);
    invitation = sites.invite("honest");
    pool.listen(sites.socket, 0);
    honest = sites.join(invitation);
    pool.awaitReady(LONG);
  }

  @AfterEach
  void theHonestSiteCompletesTheRun() throws Exception {
    try (TestFederation all = sites;
        SitePool last = pool) {
      assertTrue(step(1000).containsKey(0));
      assertEquals(0, last.counts().get(0).missing() + last.counts().get(0).malformed());
      last.complete();
      assertTrue(honest.get());
      assertFalse(
          Files.readString(all.dir.resolve("fed/members.json")).contains(invitation.token()));
      all.hangUp();
    }
  }

  private Map<Integer, List<Float>> step(long step) {
    try (Parameters zero = Parameters.copyOf(new float[TestFederation.D]);
        StepResults results = pool.step(step, zero)) {
      return results.answers().stream()
          .collect(
              Collectors.toMap(
                  WorkerResult::worker, answer -> Floats.asList(answer.row().clone())));
    }
  }

  private Future<Boolean> seated(Invitation other) throws IOException {
    Future<Boolean> site = sites.join(other);
    pool.awaitReady(LONG);
    return site;
  }

  @Test
  void usedExpiredReplacedAndForeignInvitationsAreRefused() throws IOException {
    assertRefused("already used", sites.join(invitation, "thief", TABLE));
    assertRefused(
        "expired at",
        sites.join(sites.daysAgo(2).invite("slow", sites.address, Duration.ofDays(1))));
    Invitation first = sites.invite("twice");
    sites.invite("twice");
    assertRefused("a later one has replaced it", sites.join(first));
    Invitation foreign =
        Federation.create(sites.dir.resolve("other"), Clock.systemUTC())
            .invite("foreign", sites.address, LONG);
    assertRefused("is the wrong server", sites.join(foreign));
    assertRefused(
        "unknown here",
        sites.join(
            new Invitation(
                "foreign",
                sites.address,
                invitation.authority(),
                foreign.token(),
                foreign.expires())));
  }

  @Test
  @Tag("gate")
  void aFileThatDoesNotFitTakesNoSeatAndCanBeCorrected() throws IOException {
    Invitation other = sites.invite("other");
    assertRefused("MARKED", sites.join(other, "other", TABLE + "MARKED,1,no\n"));
    assertArrayEquals(new long[] {4, 0}, pool.claims());
    var unused = sites.join(other, "other", "ill,b,a\nno,1,2\nno,3,4\n");
    pool.awaitReady(LONG);
    assertArrayEquals(new long[] {4, 1}, pool.claims());
  }

  @Test
  void anEnrolmentThatWasCutOffIsRepeatedAndASecondProcessReplacesTheFirst() throws IOException {
    Path home = sites.dir.resolve("honest/site.json");
    assertEquals(
        "rwx------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(home.getParent())));
    Files.writeString(home, Files.readString(home).replaceFirst(",\\s*\"certificate\".*", ""));
    Future<Boolean> first = honest;
    honest = sites.join(invitation);
    assertRefused("another process has joined", first);
    assertEquals(Set.of(0), step(0).keySet());
  }

  @Test
  @Tag("gate")
  void aSiteJoinsAtStep100AndItsSuccessorInheritsNothing() throws IOException {
    List<Integer> vacated = new ArrayList<>();
    pool.whenVacated(vacated::add);
    assertEquals(Set.of(0), step(99).keySet());
    Invitation late = sites.invite("late");
    Future<Boolean> revoked = seated(late);
    List<Float> withoutMomentum = step(100).get(1);
    assertEquals(withoutMomentum, Floats.asList(pool.state().get("worker1/momentum")));

    sites.federation.revoke("late");
    assertEquals(Set.of(0), step(101).keySet());
    assertRefused("revoked", revoked);
    assertEquals(Set.of(1), Set.copyOf(vacated));
    assertArrayEquals(new float[TestFederation.D], pool.state().get("worker1/momentum"));

    var unused = seated(sites.invite("next"));
    assertEquals(withoutMomentum, step(100).get(1));
  }

  @Test
  @Tag("gate")
  void aSiteThatIsRevokedWhileTheServerIsDownStaysOutAndLeavesNoState() throws IOException {
    Future<Boolean> revoked = seated(sites.invite("other"));
    Map<Integer, List<Float>> first = step(0);
    Map<String, float[]> saved = pool.state();
    pool.close();
    sites.federation.revoke("other");

    pool = sites.pool(2, 0.5f);
    pool.restore(saved);
    pool.listen(sites.socket, 1);
    assertRefused("revoked", revoked);
    var unused = seated(sites.invite("next"));
    Map<Integer, List<Float>> again = step(0);
    assertEquals(first.get(1), again.get(1));
    assertEquals(
        Lists.transform(first.get(0), value -> 1.5f * value),
        again.get(0),
        "the honest momentum is restored");
  }

  @Test
  void aSiteThatReturnsGoesOnFromItsLatestMomentum() throws IOException {
    List<Float> first = step(0).get(0);
    Future<Boolean> replaced = honest;
    honest = sites.join(invitation);
    assertRefused("another process has joined", replaced);
    assertEquals(Lists.transform(first, value -> 1.5f * value), step(0).get(0));
    assertEquals(Set.of(), pool.takeResets());
  }

  /** A call that sends frames and then leaves. */
  private static final class Call extends ClientCall.Listener<Frame<ToNode>> {
    final CompletableFuture<Status> status = new CompletableFuture<>();
    final CompletableFuture<Task> task = new CompletableFuture<>();

    Call(ManagedChannel channel, byte[]... frames) {
      ClientCall<Frame<ToServer>, Frame<ToNode>> call =
          channel.newCall(SiteMethods.JOIN, CallOptions.DEFAULT);
      call.start(this, new Metadata());
      call.request(Integer.MAX_VALUE);
      Stream.of(frames).forEach(bytes -> call.sendMessage(new Frame.Raw<>(bytes)));
      call.halfClose();
    }

    @Override
    public void onMessage(Frame<ToNode> frame) {
      if (frame instanceof Frame.Control<ToNode> control) {
        task.complete(control.message().getTask());
      }
    }

    @Override
    public void onClose(Status end, Metadata trailers) {
      status.complete(end);
    }

    Status.Code code() {
      return status.join().getCode();
    }
  }

  private ManagedChannel member(String name, int daysAgo) throws IOException {
    return sites.dial(Optional.of(sites.enrol(sites.daysAgo(daysAgo), name)));
  }

  @Test
  void wrongGreetingsAndFramesEndOnlyTheirOwnCall() throws IOException {
    assertEquals(Status.Code.UNAUTHENTICATED, new Call(sites.dial(Optional.empty()), HELLO).code());
    ManagedChannel channel = member("raw", 0);
    assertEquals(
        Status.Code.FAILED_PRECONDITION,
        new Call(channel, frame(ToServer.newBuilder().setHello(Hello.newBuilder().addProtocols(9))))
            .code());
    assertEquals(Status.Code.INVALID_ARGUMENT, new Call(channel, JOINED).code());
    assertEquals(Status.Code.INVALID_ARGUMENT, new Call(channel, HELLO, new byte[] {7}).code());
    assertEquals(
        Status.Code.UNAVAILABLE, new Call(channel, HELLO, JOINED, new byte[] {7}, HELLO).code());
    assertEquals(2, pool.counts().get(1).malformed());
    assertEquals(Long.MAX_VALUE, pool.claims()[1]);
    // gRPC's reset of the stream may overtake the server's status
    Status.Code oversized =
        new Call(channel, HELLO, JOINED, new byte[FrameMarshaller.LONGEST + 1]).code();
    assertTrue(
        Set.of(Status.Code.RESOURCE_EXHAUSTED, Status.Code.CANCELLED).contains(oversized),
        oversized::name);
    assertEquals(
        "all 2 seats are taken",
        new Call(member("third", 0), HELLO).status.join().getDescription());
    assertEquals(3, pool.counts().get(1).malformed());
  }

  @Test
  void onlyAnOldCertificateIsRenewed() throws IOException {
    assertEquals("", new Call(member("young", 0), HELLO).task.join().getCertificate());
    String renewed = new Call(member("old", 300), HELLO).task.join().getCertificate();
    assertTrue(
        TlsContexts.certificate(renewed)
            .getNotAfter()
            .toInstant()
            .isAfter(Instant.now().plus(Duration.ofDays(360))));
  }

  @Test
  void fuzzedGreetingsAreAnswered() throws IOException {
    ManagedChannel channel = null;
    for (int seed = 0; seed < Tier.choose(60, 1000); seed++) {
      // One member would soon have to wait, and its frames would not be read
      if (seed % 15 == 0) {
        channel = member("raw" + seed, 0);
      }
      byte[][] frames = {
        HELLO,
        JOINED,
        frame(ToServer.newBuilder().setEvaluated(Evaluated.newBuilder().setAccuracy(0.5)))
      };
      frames[seed % 3] = TestFederation.mutated(frames[seed % 3], new SplittableRandom(seed));
      Status.Code code = new Call(channel, frames).code();
      assertTrue(
          Set.of(
                  Status.Code.INVALID_ARGUMENT,
                  Status.Code.FAILED_PRECONDITION,
                  Status.Code.UNAVAILABLE)
              .contains(code),
          "seed " + seed + ": " + code);
      if (seed % 15 == 14) {
        sites.federation.revoke("raw" + (seed - 14));
      }
    }
  }

  @Test
  void fuzzedEnrolmentsAreRefusedAndShutNoAddressOut() throws IOException {
    Invitation raw = sites.invite("raw");
    byte[] request =
        EnrolRequest.newBuilder()
            .setToken(raw.token())
            .setPublicKey(ByteString.copyFrom(new byte[91]))
            .build()
            .toByteArray();
    Set<Status.Code> codes = new HashSet<>();
    for (int seed = 0; seed < 42; seed++) {
      byte[] bytes =
          seed == 0 ? new byte[2000] : TestFederation.mutated(request, new SplittableRandom(seed));
      ManagedChannel channel = sites.dial(Optional.empty());
      codes.add(
          assertThrows(
                  StatusRuntimeException.class,
                  () ->
                      ClientCalls.blockingUnaryCall(
                          channel, SiteMethods.ENROL, CallOptions.DEFAULT, bytes),
                  "seed " + seed)
              .getStatus()
              .getCode());
    }
    assertEquals(Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.PERMISSION_DENIED), codes);
    assertEquals(Optional.empty(), sites.federation.members().get(1).key());
    var unused = seated(raw);
    assertEquals(Set.of(0, 1), step(0).keySet());
  }
}
