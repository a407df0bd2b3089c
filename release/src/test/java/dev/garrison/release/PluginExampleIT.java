package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import dev.garrison.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Maven projects of the guides to plugins and to embedding. Long, since they run Maven. */
@Tag("process")
@Tag("long")
class PluginExampleIT {

  @TempDir private Path folder;

  @Test
  void theGuidesPluginsPassTheirTests() throws Exception {
    Desk desk = new Desk(folder);
    desk.run(0, "cp -r \"$GARRISON_HOME\"/examples/plugin/* .");
    install(folder.resolve("repository"));

    String log = desk.run(0, "mvn -B -Dmaven.repo.local=repository test >&2").err();

    assertTrue(log.matches("(?s).*Tests run: \\d\\d, Failures: 0, Errors: 0.*"), log);
  }

  @Test
  @Timeout(600)
  void aShadedApplicationTrainsLoadsItsOwnResourceAndKeepsItsLog() throws Exception {
    Desk desk = new Desk(folder);
    desk.run(0, "cp -r \"$GARRISON_HOME\"/examples/application/* .");
    Files.writeString(
        folder.resolve("src/main/java/Serve.java"),
        """
        import dev.garrison.runner.training.TrainedModel;

        class Serve {
          public static void main(String[] args) {
            try (TrainedModel model = TrainedModel.loadResource(Serve.class, "/wear-model")) {
              org.apache.logging.log4j.LogManager.getLogger()
                  .error(model.predict(1, 19_000), new IllegalStateException("the cause"));
            }
          }
        }
        """);
    install(folder.resolve("repository"));
    desk.run(0, "mvn -B -Dmaven.repo.local=repository package >&2");
    assertEquals("[worn, sound]\n", desk.run(0, "java -Duser.home=. -jar target/app-1.jar").out());
    String log =
        desk.run(
                0,
                "jar cf model.jar wear-model && java -Duser.home=. -cp target/app-1.jar:model.jar Serve")
            .out();
    assertTrue(log.matches("(?s).*ERROR.*worn.*IllegalStateException: the cause.*"), log);
  }

  /** What {@code mvn install} gives, without changing the user's own copies of these files. */
  private static void install(Path repository) throws IOException {
    String version = Desk.all("<version>(.*)</version>", Desk.read("pom.xml")).get(0);
    Path group = Files.createDirectories(repository.resolve("dev/garrison"));
    for (String module : Iterables.concat(List.of(""), Modules.of(Desk.ROOT))) {
      String artifact =
          module.isEmpty()
              ? "garrison"
              : (module.equals("netty") ? "shaded-" : "garrison-") + module;
      Path from = Desk.ROOT.resolve(module);
      Path to = Files.createDirectories(group.resolve(artifact).resolve(version));
      String name = artifact + "-" + version;
      Files.copy(from.resolve("pom.xml"), to.resolve(name + ".pom"));
      for (String jar : List.of(name + ".jar", name + "-all.jar", name + "-test-kit.jar")) {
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
