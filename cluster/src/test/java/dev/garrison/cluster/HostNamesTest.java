package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Names that URIs do not have, with underscores, lead to nodes. In a process of its own, whose JVM
 * takes them from a file in place of the system's resolver.
 */
@Tag("process")
@Tag("long")
class HostNamesTest {
  @Test
  void hostsWithUnderscoresTrainAndTakeRuns(@TempDir Path folder) throws Exception {
    Path hosts = folder.resolve("hosts");
    Files.writeString(hosts, "127.0.0.1 localhost worker_0 ps_0.my_lab\n");
    Outcome outcome =
        Outcome.of(
            OwnJvm.with(
                List.of("-Djdk.net.hosts.file=" + hosts),
                HostNames.class,
                "worker_0",
                "ps_0.my_lab"));
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals("proposals of [0, 1, 2, 3, 4]\nstopped 7\n", outcome.out());
  }
}
