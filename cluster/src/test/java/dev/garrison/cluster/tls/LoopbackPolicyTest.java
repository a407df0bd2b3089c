package dev.garrison.cluster.tls;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.UserException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class LoopbackPolicyTest {

  @Test
  void anUnresolvedNameDoesNotCountAsLoopback() {
    assertThrows(
        UserException.class,
        () -> LoopbackPolicy.check(InetSocketAddress.createUnresolved("localhost", 7443)));
  }
}
