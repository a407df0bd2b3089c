package dev.garrison.cloud;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.ClusterSource;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code list} and {@code get_hosts}. */
class HostsFileTest {
  @TempDir private Path folder;
  private TestCloud cloud;
  private Path hosts;

  @BeforeEach
  void open() throws IOException {
    cloud = new TestCloud(folder);
    hosts = folder.resolve("hosts_address");
    cloud.run("launch");
  }

  @AfterEach
  void close() {
    cloud.close();
  }

  private Outcome write(String... more) {
    String[] words = new String[more.length + 2];
    words[0] = "--out";
    words[1] = hosts.toString();
    System.arraycopy(more, 0, words, 2, more.length);
    return cloud.run("get_hosts", words);
  }

  @Test
  void hasTheMasterFirstThoughItWasTheLastToStart() throws IOException {
    Outcome outcome = write();
    assertEquals(
        new Outcome(
            0,
            "%s: 1 master, 3 workers, the master's address first; for bin/deploy --cluster @%s\n"
                .formatted(hosts, hosts),
            ""),
        outcome);
    assertEquals(
        List.of("172.31.0.4", "172.31.0.3", "172.31.0.2", "172.31.0.1"), Files.readAllLines(hosts));
  }

  @Test
  void doesNotReplaceTheConfiguration() throws IOException {
    String before = Files.readString(cloud.config);
    assertEquals(2, cloud.run("get_hosts", "--out", cloud.config.toString()).status());
    assertEquals(before, Files.readString(cloud.config));
  }

  @Test
  void isWhatTheDeployerTakes() {
    write();
    assertEquals(
        "{\"ps\":[\"172.31.0.4:7000\"],"
            + "\"workers\":[\"172.31.0.3:7000\",\"172.31.0.2:7000\",\"172.31.0.1:7000\"]}",
        ClusterSource.read("@" + hosts, Map.of()).canonical());
  }

  @Test
  void hasPublicAddressesIfAsked() throws IOException {
    write("--public");
    assertEquals("203.0.113.4", Files.readAllLines(hosts).get(0));
    write("--private");
    assertEquals("172.31.0.4", Files.readAllLines(hosts).get(0));
  }

  @Test
  @Tag("gate")
  void machinesThatDoNotRunAreLeftOutAndSaidToBeMissing() throws IOException {
    cloud.ec2.machines().get(1).state = "stopped";
    Outcome outcome = write();
    assertEquals(
        "\"bin/cloud launch " + cloud.config + "\" asks for what is missing\n", outcome.err());
    assertEquals(List.of("172.31.0.4", "172.31.0.3", "172.31.0.1"), Files.readAllLines(hosts));
  }

  @Test
  void withoutAMasterNothingIsWritten() {
    cloud.ec2.machines().get(3).state = FakeMachine.TERMINATED;
    Outcome outcome = write();
    assertEquals(2, outcome.status());
    assertTrue(
        outcome
            .err()
            .startsWith(
                "error: demo: a cluster needs a master and a worker that run, there are"
                    + " 0 masters, 3 workers; "),
        outcome.err());
    assertFalse(Files.exists(hosts));
  }

  @Test
  void listShowsAllThatAreNotGone() {
    cloud.ec2.machines().get(0).state = FakeMachine.TERMINATED;
    cloud.ec2.machines().get(1).state = "stopped";
    assertEquals(
        new Outcome(
            0,
            """
            role    id                   type        state    private     public
            master  i-00000000000000004  m5.2xlarge  running  172.31.0.4  203.0.113.4
            worker  i-00000000000000003  m5.2xlarge  running  172.31.0.3  203.0.113.3
            worker  i-00000000000000002  m5.2xlarge  stopped  -           -
            """,
            ""),
        cloud.run("list"));
  }
}
