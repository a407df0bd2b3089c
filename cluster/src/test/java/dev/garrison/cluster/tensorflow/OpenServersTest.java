package dev.garrison.cluster.tensorflow;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.ClusterSpec;
import dev.garrison.core.UserException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenServersTest {
  private static void check(String node, boolean insecure) {
    OpenServers.check(ClusterSpec.parse("{\"workers\":[\"" + node + "\"]}"), insecure);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.9:1", "10.1.2.3:1", "[fd00::7]:1"})
  void privateAddressesNeedConsent(String node) {
    check(node, true);
    assertTrue(
        assertThrows(UserException.class, () -> check(node, false))
            .getMessage()
            .endsWith("--insecure"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.1:1", "[2001:db8::1]:1"})
  void publicAddressesAreRefused(String node) {
    assertTrue(
        assertThrows(UserException.class, () -> check(node, true)).getMessage().contains("public"));
  }
}
