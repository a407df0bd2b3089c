package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ObjectArrays;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.deploy.launchers.CommandLauncher;
import dev.garrison.deploy.launchers.Launcher;
import dev.garrison.deploy.launchers.LocalLauncher;
import dev.garrison.testing.Outcome;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorCommandTest {
  @Test
  void everythingThatAHostLacksIsAProblem() {
    Map<String, String> facts =
        Map.of(
            "platform",
            "Linux aarch64",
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
          Outcome.of(() ->
              new DoctorCommand(
                      ImmutableMap.of(new TaskId("workers", 0), node),
                      hosts(new LocalLauncher()),
                      false)
                  .run(new CompletableFuture<>(), Path.of("")));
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
                hosts(new CommandLauncher("sh -c 'echo denied >&2; exit 1'")),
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
        HostCheck.judge(Map.of("platform", system, "libc", libc), system, 0, 0).stream()
            .filter(finding -> !finding.fine())
            .map(Finding::fact)
            .collect(Collectors.joining()));
  }

  private static Hosts hosts(Launcher launcher) {
    return new Hosts(launcher, "", "", ImmutableMap.of());
  }

  /** Checks a host whose login script leaves its line open. */
  private static String findings(String... options) throws Exception {
    String[] words =
        ObjectArrays.concat(
            new String[] {
              "--doctor",
              "--cluster={\"p\":[\"127.0.0.1:0\"]}",
              "--launcher=command,words:sh -c 'printf Loading...; exec sh -s'"
            },
            options,
            String.class);
    try (Closer resources = Closer.create()) {
      DoctorCommand doctor =
          DoctorCommand.read(DeployOptions.SYNTAX.parse(words), Map.of(), resources);
      return HostCheck.of(doctor.hosts(), new TaskId("p", 0), "127.0.0.1", "", Optional.empty())
          .toString();
    }
  }

  @Test
  void javaIsChosenAsByADeployment() throws Exception {
    String home = System.getProperty("java.home");
    String found = findings("--java", home);
    assertTrue(
        found.contains("ok       Java " + Runtime.version().feature() + " at " + home), found);
    assertTrue(found.contains("ok       clock"), found);
    String lacking = findings("--java", "/nowhere");
    assertTrue(lacking.contains("PROBLEM  --java /nowhere: no program bin/java there"), lacking);
  }

  @Test
  void javaIsStartedWithTheOptionsOfANode() throws Exception {
    String found = findings("--env", "GARRISON_JAVA_OPTS=-XX:+NoSuchOption");
    assertTrue(found.contains("PROBLEM  Java does not start: Unrecognized VM option"), found);
  }

  @Test
  void aFolderThatCannotBeMadeIsAProblem(@TempDir Path folder) throws Exception {
    Path below = Files.createFile(folder.resolve("file")).resolve("below");
    String found =
        findings(
            "--install-dir",
            below.toString(),
            "--env",
            "GARRISON_JAVA_OPTS=-Dio.grpc.netty.shaded.io.netty.native.workdir=" + below);
    assertTrue(found.contains("PROBLEM  --install-dir " + below + ": cannot be written"), found);
    assertTrue(found.contains("PROBLEM  BoringSSL cannot be loaded from " + below), found);
  }

  @Test
  void bothFoldersNeedSpaceAndNeitherIsMade(@TempDir Path folder) throws Exception {
    Path df =
        Files.writeString(folder.resolve("df"), "#!/bin/sh\necho; echo disk 500000 0 97657 1% /\n");
    assertTrue(df.toFile().setExecutable(true));
    String found =
        findings(
            "--install-dir",
            folder + "/jars",
            "--env",
            "PATH=" + folder + ":" + System.getenv("PATH"),
            "GARRISON_JAVA_OPTS=-Dorg.bytedeco.javacpp.cachedir=" + folder + "/native -Xmx1g");
    assertTrue(
        found.contains("PROBLEM  " + folder + "/jars needs 250 MB and has 100 MB free"), found);
    assertTrue(
        found.contains(
            folder + "/native needs 950 MB for TensorFlow and Garrison and has 100 MB free"),
        found);
    assertEquals(List.of("df"), List.of(folder.toFile().list()));
  }

  @ParameterizedTest
  @CsvSource({"linux-x86_64, enough disk space", "linux-x86_64-gpu, needs 1550 MB"})
  void aGpuBuildNeedsMoreSpaceEvenIfTheOtherIsUnpacked(
      String platform, String expected, @TempDir Path folder) throws Exception {
    Path df =
        Files.writeString(
            folder.resolve("df"), "#!/bin/sh\necho; echo disk 5000000 0 1200000 1% /\n");
    assertTrue(df.toFile().setExecutable(true));
    Files.createFile(
        Files.createDirectory(folder.resolve("linux-x86_64")).resolve("libtensorflow_cc.so.2"));
    String classPath =
        System.setProperty("java.class.path", "tensorflow-core-native-1.1.0-" + platform + ".jar");
    try {
      String found =
          findings(
              "--install-dir",
              folder + "/jars",
              "--env",
              "PATH=" + folder + ":" + System.getenv("PATH"),
              "GARRISON_JAVA_OPTS=-Dorg.bytedeco.javacpp.cachedir=" + folder);
      assertTrue(found.contains(expected), found);
    } finally {
      System.setProperty("java.class.path", classPath);
    }
  }
}
