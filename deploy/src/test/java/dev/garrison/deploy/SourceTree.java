package dev.garrison.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The scripts of bin in a source tree that is not built, with a Maven and a JVM that are scripts.
 * Maven's puts the number of the build into the jar; the JVM's says how it was called and ends with
 * its standard input.
 */
record SourceTree(Path home) {
  static SourceTree in(Path home) throws IOException {
    SourceTree tree = new SourceTree(home);
    Files.createDirectories(home.resolve("bin/jvm"));
    for (String script :
        List.of("runner", "launch", "build", "jvm/system.options", "jvm/compiler.options")) {
      Files.copy(Path.of("../bin", script), home.resolve("bin").resolve(script));
    }
    Files.copy(Path.of("../pom.xml"), home.resolve("pom.xml"));
    for (String module : Modules.of(home)) {
      Files.createDirectories(home.resolve(module).resolve("src/main"));
      Files.createFile(home.resolve(module).resolve("pom.xml"));
    }
    tree.script("tools/bin/java", "echo \"java $*\"; cat");
    Files.writeString(home.resolve("tools/release"), "JAVA_VERSION=\"25.0.1\"\n");
    tree.script(
        "tools/bin/mvn",
        """
        echo built >>builds
        rm -rf runner/target/garrison
        mkdir -p runner/target/garrison/lib
        cp builds runner/target/garrison/lib/garrison-runner.jar
        """);
    return tree;
  }

  /**
   * Starts bin/runner with nothing in its environment but this, the two scripts and the system's.
   */
  Process start(Map<String, String> environment, String... options) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(home.resolve("bin/runner").toString(), "a", "b  c");
    builder.command().addAll(List.of(options));
    builder.environment().clear();
    builder.environment().put("JAVA_HOME", home.resolve("tools").toString());
    builder.environment().put("PATH", home.resolve("tools/bin") + ":/usr/bin:/bin");
    builder.environment().putAll(environment);
    return builder.directory(home.toFile()).start();
  }

  /** What a process said on standard error until it ended. */
  static List<String> end(int status, Process process) throws Exception {
    process.getOutputStream().close();
    List<String> said = process.errorReader(UTF_8).lines().collect(Collectors.toList());
    assertEquals(status, process.waitFor(), said.toString());
    return said;
  }

  void script(String name, String text) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + text + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
