package dev.garrison.tools.detox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.ClusterSource;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostsTest {
  @TempDir Path dir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a:7200;a:7201 # slots=4 | [a:7200, a:7201]",
        "a:80;b:80 | [a:80, b:80]",
        "a:80;b:8080 | [a:80, b:8080]",
        "a slots=1;a slots=2 | [a:7000, a:7001, a:7002]",
        "a:1;b:2;c | [a:7000, b:7000, b:7001, c:7000]"
      })
  void tellsSlotsFromPorts(String lines, String nodes) throws IOException {
    Hosts hosts = read(lines);
    assertEquals(nodes, hosts.spec().nodes().toString());
    assertEquals(hosts.spec(), ClusterSource.read(hosts.source(), Map.of()));
  }

  @Test
  void refusesAMixture() {
    assertTrue(
        assertThrows(UserException.class, () -> read("a:2;b:7000"))
            .getMessage()
            .contains("both slots and the port 7000"));
  }

  private Hosts read(String lines) throws IOException {
    return Hosts.read(
        Files.writeString(dir.resolve("hosts"), "\uFEFF" + lines.replace(';', '\n')).toString(),
        Map.of());
  }
}
