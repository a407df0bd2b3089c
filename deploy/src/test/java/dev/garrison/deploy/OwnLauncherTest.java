package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import dev.garrison.core.UserException;
import dev.garrison.runner.scenarios.OwnAttack;
import dev.garrison.testing.RunningProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A launcher that Garrison does not know: one class in {@code --plugins} and its name on the
 * command line. docs/architecture.md says how to write one.
 */
@Tag("gate")
class OwnLauncherTest {
  private static final String CLUSTER =
      "{\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.2:1\",\"127.0.0.3:1\"]}";

  @TempDir private Path folder;
  private Path classes;

  @BeforeEach
  void compile() throws IOException {
    classes = Files.createDirectory(folder.resolve("launcher"));
    OwnLauncher.compile(classes);
  }

  @Test
  @Tag("process")
  void startsTheNodesOfACluster() throws Exception {
    // A distribution whose JVM says its version, and whose nodes are shell scripts
    Path java = script("jdk/bin/java", "echo 'openjdk version \"25.0.1\" 2025' >&2");
    script("home/bin/launch", "echo \"| $*\" >&2; echo '@garrison up 1'; cat >/dev/null");
    List<String> words =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Dgarrison.home=" + folder.resolve("home"),
                "-cp",
                classPathInAJar().toString(),
                Main.class.getName()));
    words.addAll(words(classes));
    words.addAll(List.of("--java", java.toString()));
    words.addAll(List.of("--install-dir", folder.resolve("installed").toString()));
    try (RunningProgram deploy = new RunningProgram(new ProcessBuilder(words))) {
      deploy.await("cluster is up: 2 nodes; ");
      assertEquals("127.0.0.2", Files.readString(folder.resolve("workers:0")));
      assertEquals("127.0.0.3", Files.readString(folder.resolve("workers:1")));
      deploy.terminate();
      assertEquals(0, deploy.status(), deploy::text);
      assertEquals(2, deploy.count("--slot workers:"), deploy::text);
      assertEquals(0, deploy.count("--plugins"), deploy::text);
    }
  }

  @Test
  void nodesAndTheRunnerGetOnlyPluginsThatTheyKnow() throws IOException {
    Path attack = OwnAttack.compile(folder);
    try (Closer resources = Closer.create()) {
      DeployRequest request =
          read(resources, words(classes, attack), "--runner", "--aggregator median --nb-workers 2");
      assertEquals(List.of(attack), request.plugins());
      List<String> runner = request.runner().orElseThrow();
      assertTrue(runner.contains(attack.toString()), runner.toString());
      assertFalse(runner.contains(classes.toString()), runner.toString());
    }
  }

  @Test
  void aFolderWithAnotherPluginIsRefused() throws IOException {
    Path both = OwnAttack.compile(folder);
    OwnLauncher.compile(both);
    try (Closer resources = Closer.create()) {
      UserException refused = assertThrows(UserException.class, () -> read(resources, words(both)));
      assertEquals(
          "--plugins "
              + both
              + ": has a launcher and other plugins; put the launcher into a jar of its own, which"
              + " stays on this machine",
          refused.getMessage());
    }
  }

  private static DeployRequest read(Closer resources, List<String> words, String... more) {
    String[] all = Stream.concat(words.stream(), Stream.of(more)).toArray(String[]::new);
    return DeployRequest.read(DeployOptions.SYNTAX.parse(all), Map.of(), resources);
  }

  /** A deployment with the user's launcher. */
  private List<String> words(Path... plugins) {
    List<String> words =
        new ArrayList<>(List.of("--cluster", CLUSTER, "--deploy", "--id", "ps:0", "--omit"));
    words.addAll(List.of("--insecure", "--launcher", "own,notes:" + folder, "--plugins"));
    Stream.of(plugins).forEach(place -> words.add(place.toString()));
    return words;
  }

  /** One small jar that stands for this test's class path, since hosts are sent jars only. */
  private Path classPathInAJar() throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(place -> Path.of(place).toUri().toString())
                .collect(Collectors.joining(" ")));
    Path jar = folder.resolve("path.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return jar;
  }

  private Path script(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + text + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    return file;
  }
}
