package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.deploy.launchers.CommandLauncher;
import dev.garrison.deploy.launchers.LocalLauncher;
import dev.garrison.testing.Outcome;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorCommandTest {
  @Test
  void everythingThatAHostLacksIsAProblem() {
    Map<String, String> facts =
        Map.of(
            "platform",
            "Linux aarch64",
            "java",
            "11",
            "missing",
            "tar",
            "memory",
            "200",
            "files",
            "256",
            "clock",
            "100");
    assertEquals(
        List.of(
            "Linux aarch64",
            "the newest Java is 11",
            "no tar",
            "200 MiB of memory available",
            "up to 256 open files",
            "clock is 900 s off"),
        HostCheck.judge(facts, "Linux x86_64", 1000, 1005).stream()
            .filter(finding -> !finding.fine())
            .map(Finding::fact)
            .toList());
  }

  @Test
  void aTakenPortIsFound() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      HostAndPort node = HostAndPort.fromParts("127.0.0.1", taken.getLocalPort());
      Outcome outcome =
          Outcome.of(
              () ->
                  new DoctorCommand(
                          ImmutableMap.of(new TaskId("workers", 0), node), new LocalLauncher())
                      .run(new Signals(), Path.of("")));
      assertEquals(1, outcome.status());
      assertTrue(outcome.out().contains("ok       bash, tar, gzip"), outcome.out());
      assertTrue(
          outcome.out().contains("PROBLEM  port " + node.getPort() + " is taken; "), outcome.out());
    }
  }

  @Test
  void aHostWithoutAShellSaysWhy() {
    assertEquals(
        "no shell: denied",
        HostCheck.of(
                new CommandLauncher("sh -c 'echo denied >&2; exit 1'"),
                TaskId.CLIENT,
                "a",
                "",
                Optional.empty())
            .get(0)
            .fact());
  }

  @ParameterizedTest
  @CsvSource({
    "Linux x86_64, glibc 2.33, glibc 2.33",
    "Linux x86_64, musl, musl",
    "Linux aarch64, glibc 2.34, ''",
    "Darwin arm64, '', ''",
    "Darwin x86_64, '', Darwin x86_64 is not supported"
  })
  void aSystemWithoutTensorFlowIsAProblem(String system, String libc, String problem) {
    assertEquals(
        problem,
        HostCheck.judge(Map.of("platform", system, "libc", libc, "java", "17"), system, 0, 0)
            .stream()
            .filter(finding -> !finding.fine())
            .map(Finding::fact)
            .collect(Collectors.joining()));
  }
}
