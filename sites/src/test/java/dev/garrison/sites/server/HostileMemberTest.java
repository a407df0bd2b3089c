package dev.garrison.sites.server;

import static dev.garrison.sites.server.ScriptedSite.hello;
import static dev.garrison.sites.server.TestFederation.LONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.experiments.Parameters;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Appender;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member's connections are few, and each ends once the member abuses it. */
class HostileMemberTest {
  private TestFederation sites;
  private SitePool pool;

  @BeforeEach
  void listen(@TempDir Path dir) throws IOException {
    sites = new TestFederation(dir);
    pool = sites.pool(3, 0);
    pool.listen(sites.socket, 0);
  }

  @AfterEach
  void close() throws IOException {
    sites.close();
    pool.close();
  }

  private TappedSite dial(Credentials own, boolean reads) throws IOException {
    return sites.closer.register(new TappedSite(sites, own, reads));
  }

  private TappedSite seated(Credentials own) throws IOException {
    TappedSite dialled = dial(own, true);
    dialled.call.join(Joined.newBuilder());
    pool.awaitReady(LONG);
    return dialled;
  }

  @Test
  @Tag("gate")
  void aMemberThatReadsNothingHasTwoConnectionsAndNoneOnceRevoked() throws IOException {
    Credentials own = sites.enrol(sites.federation, "deaf");
    List<TappedSite> all = new ArrayList<>();
    for (int k = 0; k < 5; k++) {
      all.add(dial(own, false));
    }
    all.subList(0, 3).forEach(TappedSite::assertCloses);
    assertTrue(all.getLast().socket.isOpen());
    sites.federation.revoke("deaf");
    all.forEach(TappedSite::assertCloses);
  }

  @Test
  void restartsLeaveTheCallThatHasJoinedUntilAnotherJoins() throws IOException {
    Credentials own = sites.enrol(sites.federation, "a");
    TappedSite first = seated(own);
    TappedSite pending = dial(own, true);
    pending.call.task();
    TappedSite last = dial(own, true);
    last.call.task();
    pending.assertCloses();
    assertFalse(first.call.end.isDone());
    last.call.join(Joined.newBuilder());
    assertEquals(Status.Code.ABORTED, first.call.end.join().getCode());
  }

  @Test
  void aFewDozenMalformedFramesCutAMemberOff() throws IOException {
    ScriptedSite site = seated(sites.enrol(sites.federation, "a")).call;
    for (int k = 0; k < 100; k++) {
      site.send(new Frame.Raw<>(new byte[] {0, -1}));
    }
    Status status = site.end.orTimeout(TappedSite.CLOSES_WITHIN_SECONDS, TimeUnit.SECONDS).join();
    assertEquals(Status.Code.UNAVAILABLE, status.getCode());
    assertEquals(32, pool.counts().get(0).malformed());
  }

  @Test
  @Tag("gate")
  void framesAndRecordsThatNoCallSeesAreNotFree() throws IOException {
    TappedSite frames = seated(sites.enrol(sites.federation, "frames"));
    TappedSite records = seated(sites.enrol(sites.federation, "records"));
    TappedSite honest = seated(sites.enrol(sites.federation, "honest"));
    int type = TappedSite.IGNORED_TYPE;
    ByteBuffer empty = ByteBuffer.allocate(9 * 100_000);
    while (empty.hasRemaining()) {
      empty.putInt(type).put(new byte[5]);
    }
    frames.write(empty.array(), 1 << 14);
    byte[] full = ByteBuffer.allocate(9 + 10_000).putInt(10_000 << 8 | type).array();
    for (int k = 0; k < 4; k++) {
      records.write(full, 1);
    }
    frames.assertCloses();
    records.assertCloses();
    assertTrue(honest.socket.isOpen());
  }

  @Test
  @Tag("long")
  void aLongWaitForScoresNamesTheSite() throws Exception {
    CompletableFuture<String> line = new CompletableFuture<>();
    Appender appender =
        new AbstractAppender("waits", null, null, false, Property.EMPTY_ARRAY) {
          @Override
          public void append(LogEvent event) {
            line.complete(event.getMessage().getFormattedMessage());
          }
        };
    appender.start();
    ScriptedSite site = seated(sites.enrol(sites.federation, "slow")).call;
    Logger log = (Logger) LogManager.getLogger(Waiting.class);
    Level before = log.getLevel();
    log.addAppender(appender);
    log.setLevel(Level.INFO);
    try (Parameters model = Parameters.copyOf(new float[TestFederation.D])) {
      var scores = CompletableFuture.supplyAsync(() -> pool.namedScores(0, model));
      String said = line.get(TappedSite.CLOSES_WITHIN_SECONDS, TimeUnit.SECONDS);
      assertTrue(said.startsWith("waiting for slow to score step 0 ("), said);
      site.score(Evaluated.newBuilder());
      assertEquals(1, scores.get().size());
    } finally {
      log.removeAppender(appender);
      log.setLevel(before);
    }
  }

  @Test
  void aMemberThatCallsAgainAndAgainHasToWait() throws IOException {
    ManagedChannel channel = sites.dial(Optional.of(sites.enrol(sites.federation, "a")));
    Status status = Status.OK;
    int calls = 0;
    while (status.getCode() != Status.Code.UNAVAILABLE) {
      assertNotEquals(1000, calls++);
      status = new ScriptedSite(channel, hello().clearProtocols()).end.join();
    }
    assertTrue(calls > 32, "call " + calls + ": " + status);
    assertTrue(status.getDescription().contains("dialled too often"), status::toString);
  }
}
