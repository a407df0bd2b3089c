package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Maven project with which the guide to plugins tests its rule. Long, since it runs Maven. */
@Tag("process")
@Tag("long")
class PluginExampleIT {
  private static final String RULE = "my-src/org/example/ClippedMean.java";

  @TempDir private Path folder;

  @Test
  void runsTheContractOnTheGuidesRule() throws Exception {
    Path rule = folder.resolve(RULE);
    Files.createDirectories(rule.getParent());
    Files.writeString(
        rule, PageCommands.read(Desk.ROOT.resolve("docs/plugins.md")).sources().get(RULE));
    Desk desk = new Desk(folder);
    desk.run(0, "cp -r \"$GARRISON_HOME\"/examples/plugin/* .");
    install(folder.resolve("repository"));

    String log = desk.run(0, "mvn -B -Dmaven.repo.local=repository test >&2").err();

    assertTrue(log.matches("(?s).*Tests run: \\d\\d, Failures: 0, Errors: 0.*"), log);
  }

  /** What {@code mvn install} gives, without changing the user's own copies of these files. */
  private static void install(Path repository) throws IOException {
    String version = Desk.all("<version>(.*)</version>", Desk.read("pom.xml")).get(0);
    Path group = Files.createDirectories(repository.resolve("dev/garrison"));
    for (Map.Entry<String, String> module :
        Map.of("garrison", ".", "garrison-core", "core", "garrison-aggregators", "aggregators")
            .entrySet()) {
      Path from = Desk.ROOT.resolve(module.getValue());
      Path to = Files.createDirectories(group.resolve(module.getKey()).resolve(version));
      String name = module.getKey() + "-" + version;
      Files.copy(from.resolve("pom.xml"), to.resolve(name + ".pom"));
      for (String jar : List.of(name + ".jar", name + "-test-kit.jar")) {
        if (Files.exists(from.resolve("target/" + jar))) {
          Files.copy(from.resolve("target/" + jar), to.resolve(jar));
        }
      }
    }
    for (Path other : MoreFiles.listFiles(Path.of(System.getProperty("localRepository")))) {
      if (!other.endsWith("dev")) {
        Files.createSymbolicLink(repository.resolve(other.getFileName()), other);
      }
    }
  }
}
