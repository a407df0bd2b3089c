package dev.garrison.deploy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.ClusterSpec;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class UnknownHostsTest {
  @Test
  void aHostThatIsReachedByOtherWaysOnlyIsNamed() {
    // No name server has names below "invalid"
    ClusterSpec cluster =
        ClusterSpec.parse(
            "{\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"[::1]:1\",\"b_1.invalid:1\",\"b_1.invalid:2\"]}");
    assertEquals(Set.of("b_1.invalid"), UnknownHosts.in(cluster));
  }
}
