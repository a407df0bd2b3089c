package dev.garrison.deploy.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.AddressBook;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.deploy.launchers.SshLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deployments on this machine: instead of SSH a script that runs the command here, instead of a JVM
 * one that says its version, and a distribution whose nodes are shell scripts.
 */
abstract class ScriptedHosts {
  static final int SECONDS = 300;
  static final TaskId FIRST = new TaskId("workers", 0);
  static final TaskId SECOND = new TaskId("workers", 1);
  // What the deployer expects of a node, without any network
  static final String NODE =
      """
      #!/bin/sh
      echo "$$" >"$GARRISON_TEST/pid-$4"
      echo "$JAVA_HOME" >"$GARRISON_TEST/home-$4"
      echo "${id:-}" >"$GARRISON_TEST/id-$4"
      echo "$GARRISON_CARD" >"$GARRISON_TEST/card-$4"
      echo @garrison credentials $GARRISON_KEY
      read -r header
      printf '%s\\n' "$header" "$@" >"$GARRISON_TEST/told-$4"
      echo '@garrison up 7000'
      cat >/dev/null
      echo ended >"$GARRISON_TEST/ended-$4"
      """;

  @TempDir Path folder;
  final LineQueue lines = new LineQueue();
  private final CertificateAuthority authority = CertificateAuthority.create("ab12");
  final Enrolment key = new Enrolment();
  Optional<AddressBook> book = Optional.empty();
  Duration patience = Duration.ZERO;
  List<Path> plugins = List.of();
  Path ssh;
  Path java;
  Path base;
  Optional<Distribution> distribution = Optional.empty();
  Optional<Deployment> deployment = Optional.empty();
  final Map<String, String> environment = new LinkedHashMap<>();

  @BeforeEach
  void write() throws IOException {
    ssh = script("ssh", "#!/bin/sh\nwhile [ $# -gt 2 ]; do shift; done\nexec sh -c \"$2\"\n");
    java = script("jdk/bin/java", "#!/bin/sh\necho 'openjdk version \"25.0.1\" 2025' >&2\n");
    script("bin/launch", NODE);
    Files.write(folder.resolve("a.jar"), new byte[1000]);
    base = folder.resolve("installed");
    environment.put("GARRISON_TEST", folder.toString());
    environment.put("GARRISON_KEY", key.request());
  }

  @AfterEach
  void close() throws IOException {
    deployment.ifPresent(Deployment::close);
    if (distribution.isPresent()) {
      distribution.get().close();
    }
  }

  ImmutableSet<TaskId> start(Node... nodes) throws Exception {
    return start(true, nodes);
  }

  ImmutableSet<TaskId> start(boolean restarts, Node... nodes) throws Exception {
    return deployment(Bootstrap.thisPlatform(), distribution().id(), restarts, nodes)
        .start()
        .get(SECONDS, TimeUnit.SECONDS);
  }

  Deployment deployment(String platform, String id, boolean restarts, Node... nodes)
      throws IOException {
    Bootstrap bootstrap =
        new Bootstrap(
            platform, id, base.toString(), java.toString(), ImmutableMap.copyOf(environment));
    Deployment made =
        new Deployment(
            List.of(nodes),
            new SshLauncher(ssh.toString()),
            bootstrap,
            distribution(),
            new Progress(lines.stream()),
            patience,
            restarts,
            Duration.ofSeconds(SECONDS));
    deployment = Optional.of(made);
    return made;
  }

  Distribution distribution() throws IOException {
    Distribution made =
        Distribution.of(folder.resolve("bin"), List.of(folder.resolve("a.jar")), plugins);
    if (distribution.isPresent()) {
      distribution.get().close();
    }
    distribution = Optional.of(made);
    return made;
  }

  void assertFailed(String reason) throws Exception {
    assertFailed(reason, Bootstrap.thisPlatform(), distribution().id());
  }

  void assertFailed(String reason, String platform, String id) throws Exception {
    Deployment failing = deployment(platform, id, true, node(FIRST, "a"));
    assertEquals(ImmutableSet.of(), failing.start().get(SECONDS, TimeUnit.SECONDS));
    assertEquals("workers:0 on a:7000: failed: " + reason, lines.await("failed"));
    failing.gone().get(SECONDS, TimeUnit.SECONDS);
    failing.close();
  }

  Node node(TaskId slot, String host) {
    return new Node(
        slot,
        HostAndPort.fromParts(host, 7000),
        false,
        "some.Main",
        ImmutableList.of("--slot", slot.toString(), "it's a word"),
        Optional.of(authority),
        book);
  }

  long count(String part) {
    return lines.all().stream().filter(line -> line.contains(part)).count();
  }

  void kill(TaskId slot) throws IOException {
    String pid = Files.readString(folder.resolve("pid-" + slot)).strip();
    assertTrue(ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly());
  }

  void assertNoProcessIsLeft() throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(f -> f.getFileName().toString().startsWith("pid-")).toList()) {
        Optional<ProcessHandle> process =
            ProcessHandle.of(Long.parseLong(Files.readString(file).strip()));
        if (process.isPresent()) {
          process.get().onExit().get(SECONDS, TimeUnit.SECONDS);
        }
      }
    }
  }

  Path script(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    return file;
  }

  void assertNothingElseIsInstalled() throws IOException {
    try (Stream<Path> installed = Files.list(base)) {
      assertEquals(
          List.of(distribution.get().id()),
          installed.map(file -> file.getFileName().toString()).toList());
    }
    try (Stream<Path> inside = Files.list(base.resolve(distribution.get().id()))) {
      assertEquals(
          List.of("SHA256SUMS", "bin", "lib"),
          inside.map(file -> file.getFileName().toString()).sorted().toList());
    }
  }
}
