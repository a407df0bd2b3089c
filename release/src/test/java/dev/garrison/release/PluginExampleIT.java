package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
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
    MavenRepository.install(folder.resolve("repository"));

    String log = desk.run(0, "mvn -B -Dmaven.repo.local=repository test >&2").err();

    assertTrue(log.matches("(?s).*Tests run: \\d\\d, Failures: 0, Errors: 0.*"), log);
  }

  @Test
  void aNewProjectPassesItsTestsAndIsNeverOverwritten() throws Exception {
    Desk desk = new Desk(folder);
    desk.run(0, "garrison new test");
    Files.writeString(
        folder.resolve("test/src/test/java/Kit.java"),
        """
        abstract class Kit extends dev.garrison.aggregators.ServerAggregatorContract {
          Kit() {
            super("kit", "n >= 1", cohort -> null);
          }
        }
        """);
    String log = desk.run(0, "cd test && mvn -B test >&2").err();
    assertTrue(log.matches("(?s).*Tests run: \\d\\d, Failures: 0, Errors: 0.*"), log);

    Path pom = Files.writeString(folder.resolve("test/pom.xml"), "mine");
    assertTrue(desk.run(2, "garrison new test").err().contains("exists already"));
    assertEquals("mine", Files.readString(pom));
    assertTrue(desk.run(2, "garrison new krum").err().contains("a bundled plugin"));
    assertTrue(desk.run(2, "garrison new ../up").err().contains("no name for a rule"));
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
    MavenRepository.install(folder.resolve("repository"));
    desk.run(0, "mvn -B -Dmaven.repo.local=repository package >&2");
    String flags = Desk.all("(?m)^\\$ java (.*) -jar ", Desk.read("docs/embedding.md")).getFirst();
    var app = desk.run(0, "java " + flags + " -Duser.home=. -jar target/app-1.jar");
    assertEquals("[worn, sound]\n", app.out());
    assertFalse(app.err().matches("(?s).*WARNING: .*(restricted|Unsafe).*"), app.err());
    String log =
        desk.run(
                0,
                "jar cf model.jar wear-model && java -Duser.home=. -cp target/app-1.jar:model.jar Serve")
            .out();
    assertTrue(log.matches("(?s).*ERROR.*worn.*IllegalStateException: the cause.*"), log);
  }
}
