package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.common.io.MoreFiles;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import java.io.File;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds a stage with state and randomness as a contributor would: one class, and one option. */
@Tag("process")
@Tag("long")
class TrialStageTest {
  private static final String STAGE =
      """
      package dev.garrison.cluster.update;

      import dev.garrison.core.*;
      import java.util.function.Supplier;
      import java.util.random.RandomGenerator;

      @Plugin(name = "drift", summary = "adds a random walk")
      public record Drift(@Arg(name = "size", help = "of a move") float size) implements Transform {
        public State state() { return State.CHECKPOINT; }

        public Randomness randomness() { return Randomness.SEEDED; }

        public void apply(float[] update, float[] memory, Supplier<RandomGenerator> random) {
          memory[0] += size * random.get().nextFloat();
          update[0] += memory[0];
        }
      }
      """;

  private static final String OPTION =
      """
      package dev.garrison.runner.options;

      import dev.garrison.core.PluginSpec;
      import java.util.List;

      class DriftOption {
        static final RunOption<String> DRIFT =
            Flags.groups().get(0).text("drift", "SIZE", "adds a random walk").in(Scope.RESULT)
                .adds((size, batch) -> List.of(PluginSpec.of("drift").set("size", size)));
      }
      """;

  @Test
  void itReachesWorkersInTheProcessOnANodeAndAtSites(@TempDir Path dir) throws Exception {
    Path classes = dir.resolve("classes");
    copyBundledStages(classes);
    String product = System.getProperty("java.class.path");
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                null,
                "-proc:none",
                "-cp",
                product,
                "-d",
                classes.toString(),
                Files.writeString(dir.resolve("Drift.java"), STAGE).toString(),
                Files.writeString(dir.resolve("DriftOption.java"), OPTION).toString()));

    ProcessBuilder extended = OwnJvm.brief(Trial.class, dir.toString());
    extended
        .command()
        .replaceAll(word -> word.equals(product) ? classes + File.pathSeparator + word : word);
    Outcome outcome = Outcome.of(extended);
    assertEquals(0, outcome.status(), outcome::err);
  }

  /** Stages are found beside their interface. */
  private static void copyBundledStages(Path classes) throws Exception {
    String name = UpdateSpec.class.getPackageName().replace('.', '/');
    Path copy = Files.createDirectories(classes.resolve(name));
    Path place =
        Path.of(UpdateSpec.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place)) {
      for (Path file : MoreFiles.listFiles(jar == null ? place.resolve(name) : jar.getPath(name))) {
        Files.copy(file, copy.resolve(file.getFileName().toString()));
      }
    }
  }

  static final class Trial extends ThreePlaces {
    public static void main(String[] folder) throws Exception {
      Class.forName("dev.garrison.runner.options.DriftOption");
      Trial trial = new Trial();
      trial.dir = Path.of(folder[0]);
      trial.invite();
      try {
        List<?> expected = trial.inProcess("here", "--drift 1 --until-step 3");
        assertNotEquals(expected, trial.inProcess("plain", "--until-step 3"));
        assertEquals(expected.subList(0, 1), trial.onNode("--drift 1 --until-step 1"));
        assertEquals(expected, trial.onNode("--drift 1 --until-step 3"));
        assertEquals(expected, trial.atSites("--drift 1 --until-step 3", ""));
      } finally {
        trial.end();
      }
    }
  }
}
