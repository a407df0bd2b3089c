package dev.garrison.cluster.link;

import static dev.garrison.cluster.tls.ProviderContexts.NODE;
import static dev.garrison.cluster.tls.ProviderContexts.OTHER_NODE;
import static dev.garrison.cluster.tls.ProviderContexts.SERVER;
import static dev.garrison.cluster.tls.ProviderContexts.dialling;
import static dev.garrison.cluster.tls.ProviderContexts.listening;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.dial.Reasons;
import dev.garrison.cluster.listen.Listener;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server learns when the other end is not the node that it expects. */
@Tag("gate")
class GreetingTest extends LinkSuite {
  private static final String NO_NODE =
      "it is no node of this release; an older release or another program may have that port";
  private static final Timing HASTY = PATIENT.withGreeting(Duration.ofMillis(100));

  private static String reason(Dialled server) {
    return Reasons.ofUnanswered(server.ended.join());
  }

  private String reason(Optional<SslContext> server, Optional<SslContext> node) throws IOException {
    String reason = reason(dial(node(node, PATIENT).port(), server, PATIENT));
    assertTrue(accepted.isEmpty());
    return reason;
  }

  @ParameterizedTest
  @EnumSource(names = {"OPENSSL", "JDK"})
  void aMismatchOfTlsIsNamed(SslProvider provider) throws IOException {
    Optional<SslContext> server = Optional.of(dialling(SERVER, provider));
    Optional<SslContext> node = Optional.of(listening(NODE, provider));
    assertEquals(
        "wrong certificate: it is that of workers:1, expected workers:0",
        reason(server, Optional.of(listening(OTHER_NODE, provider))));
    assertEquals(
        "wrong certificate: the other end refuses this one, and says why in its own output",
        reason(Optional.of(dialling(OTHER_NODE, provider)), node));
    assertEquals(
        "it does not encrypt: the cluster may have been deployed with --insecure",
        reason(server, Optional.empty()));
    assertEquals(
        "it ended the connection at once; if its cluster encrypts, leave --insecure out",
        reason(Optional.empty(), node));
  }

  @Test
  void anotherProgramIsNamed() throws IOException {
    ServerSocket other = closing(new ServerSocket(0, 9, LOOPBACK));
    Dialled answered = dial(other.getLocalPort(), Optional.empty(), PATIENT);
    closing(other.accept()).getOutputStream().write("SSH-2.0-x\r\n".getBytes(US_ASCII));
    assertEquals(NO_NODE, reason(answered));
    assertEquals(
        "no greeting; another program may have that port",
        reason(dial(other.getLocalPort(), Optional.empty(), HASTY)));
  }

  @Test
  void aHandshakeHasADeadlineAtBothEnds() throws IOException {
    ServerSocket silent = closing(new ServerSocket(0, 9, LOOPBACK));
    Optional<SslContext> tls = Optional.of(dialling(SERVER, SslProvider.OPENSSL));
    String reason = reason(dial(silent.getLocalPort(), tls, HASTY));
    assertTrue(reason.startsWith("the TLS handshake timed out"), reason);
    int port = node(Optional.of(listening(NODE, SslProvider.OPENSSL)), HASTY).port();
    Socket stranger = closing(new Socket(LOOPBACK, port));
    stranger.getOutputStream().write(new byte[] {22, 3, 1, 1});
    assertEquals(0, stranger.getInputStream().readAllBytes().length);
  }

  @Test
  void theAddressesOfAHostAreTriedInTurn() throws Exception {
    SocketChannel deaf = closing(SocketChannel.open().bind(new InetSocketAddress(LOOPBACK, 0)));
    InetSocketAddress refusing = (InetSocketAddress) deaf.getLocalAddress();
    assertEquals("Connection refused", reason(dial(refusing.getPort(), Optional.empty(), PATIENT)));
    InetSocketAddress node =
        new InetSocketAddress(LOOPBACK, node(Optional.empty(), PATIENT).port());
    Dialled server = dial(new LinkChannel(() -> List.of(refusing, node), Optional.empty()));
    accepted.take();
    server.call.halfClose();
    assertTrue(server.ended.join().isOk());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeThatSpeaksGrpcMayBeOfAnOlderRelease(boolean encrypted) throws Exception {
    NettyServerBuilder builder =
        closing(Listener.forClients(Listener.STRANGERS, Listener.SILENCE))
            .at(
                new InetSocketAddress(LOOPBACK, 0),
                encrypted ? Optional.of(listening(NODE, SslProvider.OPENSSL)) : Optional.empty());
    Server earlier = builder.build().start();
    closing(earlier::shutdownNow);
    Optional<SslContext> tls =
        encrypted ? Optional.of(dialling(SERVER, SslProvider.OPENSSL)) : Optional.empty();
    assertEquals(NO_NODE, reason(dial(earlier.getPort(), tls, PATIENT)));
  }
}
