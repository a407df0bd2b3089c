package dev.garrison.runner.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.TaskId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrowdedHostsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a b|7|1|host a runs 4 of the 7 workers, so f = 1 does not cover a fault of that host; spread the workers over 7 hosts",
        "a b c B d|5|1|host b runs 2 of the 5 workers, so f = 1 does not cover a fault of that host; spread the workers over 5 hosts, or raise f to 2",
        "localhost localhost|7|2|the host of node 0 runs 4 of the 7 workers, so f = 2 does not cover a fault of that host; spread the workers over 4 hosts",
        "127.0.0.1 127.0.0.1 127.0.0.1|3|1|",
        "a b c d|7|2|",
        "a b c a|3|1|",
        "a|7|0|"
      })
  void onlyAHostWithMoreThanFWorkersIsNamed(String names, int workers, int f, String expected) {
    List<Optional<String>> hosts =
        Splitter.on(' ')
            .splitToStream(names)
            .map(name ->
                new NodeAddress(new TaskId("workers", 0), HostAndPort.fromParts(name, 1)).host())
            .toList();
    assertEquals(Optional.ofNullable(expected), CrowdedHosts.warning(hosts, workers, f));
  }
}
