package dev.garrison.sites.server;

import static io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.listen.ConnectionLimits;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.Invitation;
import io.grpc.Server;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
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
      List<Socket> idle = new ArrayList<>();
      // Twice the limit for one address
      for (int k = 0; k < 40; k++) {
        idle.add(
            sites.closer.register(new Socket(sites.socket.getAddress(), sites.socket.getPort())));
      }
      assertEquals(-1, idle.get(0).getInputStream().read());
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
  void aHeldConnectionIsPingedWhenItsBytesArrive() throws Exception {
    InetAddress here = InetAddress.getLoopbackAddress();
    try (Listener listener =
            Listener.evicting("test", new ConnectionLimits(1, 1, Duration.ofDays(1)));
        Closer closer = Closer.create()) {
      Server server =
          listener
              .at(new InetSocketAddress(here, 0))
              .keepAliveTime(1, TimeUnit.DAYS)
              .build()
              .start();
      closer.register(server::shutdownNow);
      Socket site = closer.register(new Socket(here, server.getPort()));
      site.setSoTimeout((int) TestFederation.LONG.toMillis());
      DataInputStream in = new DataInputStream(site.getInputStream());
      assertEquals(SETTINGS, nextFrameType(in));
      closer.register(listener.hold(site.getLocalSocketAddress())::run);
      site.getOutputStream().write("PRI * HTTP/2.0".getBytes(ISO_8859_1));
      int type = nextFrameType(in);
      while (type == WINDOW_UPDATE || type == SETTINGS) {
        type = nextFrameType(in);
      }
      assertEquals(PING, type);
    }
  }

  private static int nextFrameType(DataInputStream in) throws IOException {
    int lengthAndType = in.readInt();
    // The flags and the stream come before the payload
    in.skipNBytes(5L + (lengthAndType >>> 8));
    return lengthAndType & 0xff;
  }

  @Test
  void aNewConnectionIsRefusedOnlyIfAllOthersAreHeld() throws Exception {
    InetAddress here = InetAddress.getLoopbackAddress();
    try (Listener listener =
            Listener.evicting("test", new ConnectionLimits(9, 1, Duration.ofDays(1)));
        Closer closer = Closer.create()) {
      Server server = listener.at(new InetSocketAddress(here, 0)).build().start();
      closer.register(server::shutdownNow);
      // The server greets each connection that it admits
      Socket held = closer.register(new Socket(here, server.getPort()));
      assertNotEquals(-1, held.getInputStream().read());
      Runnable release = listener.hold(held.getLocalSocketAddress());
      assertEquals(-1, closer.register(new Socket(here, server.getPort())).getInputStream().read());
      release.run();
      assertNotEquals(
          -1, closer.register(new Socket(here, server.getPort())).getInputStream().read());
    }
  }
}
