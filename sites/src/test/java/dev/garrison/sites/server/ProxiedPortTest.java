package dev.garrison.sites.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.Invitation;
import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Behind a reverse proxy, sites are routed by name, and share their address with strangers. */
@Timeout(600)
class ProxiedPortTest {
  @TempDir private Path dir;

  @ParameterizedTest
  @CsvSource({"localhost, true", "127.0.0.1, false"})
  void theTlsHelloNamesTheInvitedHostButNoAddress(String host, boolean named) throws Exception {
    try (TestFederation sites = new TestFederation(dir);
        ServerSocket proxy = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      var unused =
          sites.join(
              sites.federation.invite(
                  "site", HostAndPort.fromParts(host, proxy.getLocalPort()), TestFederation.LONG));
      try (Socket site = proxy.accept()) {
        DataInputStream in = new DataInputStream(site.getInputStream());
        // A record has its type and version before its length
        in.skipNBytes(3);
        assertEquals(
            named, new String(in.readNBytes(in.readUnsignedShort()), ISO_8859_1).contains(host));
      }
    }
  }

  @Test
  void idleConnectionsMakeRoomForASiteAndEvictNone() throws Exception {
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = sites.pool(2, 0.5f)) {
      pool.listen(sites.socket, 0);
      Future<Boolean> first = sites.join(sites.invite("first"));
      pool.awaitReady(TestFederation.LONG);
      float before = firstValue(pool, 0);
      // Beyond the strangers' room, which has two more for each seat
      Socket oldest = new Socket(sites.socket.getAddress(), sites.socket.getPort());
      sites.closer.register(oldest);
      for (int k = 0; k < Listener.STRANGERS + 4; k++) {
        sites.closer.register(new Socket(sites.socket.getAddress(), sites.socket.getPort()));
      }
      assertEquals(-1, oldest.getInputStream().read());
      Invitation byName =
          sites.federation.invite(
              "second",
              HostAndPort.fromParts("localhost", sites.socket.getPort()),
              TestFederation.LONG);
      Future<Boolean> second = sites.join(byName);
      pool.awaitReady(TestFederation.LONG);
      // A site that had to reconnect would have lost its momentum
      assertEquals(before, pool.state().get("worker0/momentum")[0]);
      assertNotEquals(0f, before);
      pool.complete();
      assertTrue(first.get() && second.get());
    }
  }

  /** Plain HTTP, a record of 65,535 bytes, and one that holds no hello. */
  @ParameterizedTest
  @CsvSource({"474554202f20485454502f312e310d0a0d0a", "160303ffff00", "160303000401000000"})
  void whatIsNotTlsEndsOnlyItsOwnConnection(String bytes) throws Exception {
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = sites.pool(1, 0.5f)) {
      pool.listen(sites.socket, 0);
      try (Socket stranger = new Socket(sites.socket.getAddress(), sites.socket.getPort())) {
        stranger.getOutputStream().write(HexFormat.of().parseHex(bytes));
        // At most an alert
        assertTrue(stranger.getInputStream().readAllBytes().length <= 7);
      }
      Future<Boolean> site = sites.join(sites.invite("first"));
      pool.awaitReady(TestFederation.LONG);
      pool.complete();
      assertTrue(site.get());
    }
  }

  private static float firstValue(SitePool pool, long step) {
    try (Parameters zero = Parameters.copyOf(new float[TestFederation.D]);
        StepResults results = pool.step(step, zero)) {
      return results.answers().get(0).row()[0];
    }
  }

  @Test
  void aMemberIsPingedWhenItsBytesArrive() throws Exception {
    try (TestFederation sites = new TestFederation(dir);
        SitePool pool = sites.pool(1, 0)) {
      pool.listen(sites.socket, 0);
      Credentials own = sites.enrol(sites.federation, "a");
      try (TappedSite site = new TappedSite(sites, own, true)) {
        site.call.task();
        // The server's own keep-alive pings only a connection from which nothing arrives
        while (!site.pinged.isDone()) {
          site.write(ByteBuffer.allocate(9).putInt(TappedSite.IGNORED_TYPE).array(), 9);
          site.pinged.copy().completeOnTimeout(0L, 100, TimeUnit.MILLISECONDS).join();
        }
        assertFalse(site.call.end.isDone());
      }
    }
  }
}
