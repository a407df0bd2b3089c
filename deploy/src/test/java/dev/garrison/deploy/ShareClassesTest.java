package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When bin/share-classes starts its background run, with a script in place of the JVM. */
class ShareClassesTest {
  @TempDir private Path home;

  @Test
  void aWorkstationGetsTheBackgroundRun() throws Exception {
    assertTrue(startsJava(Map.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SLURM_JOB_ID",
        "PBS_JOBID",
        "LSB_JOBID",
        "CONTAINER_ID",
        "KUBERNETES_SERVICE_HOST"
      })
  void aJobIsSparedIt(String variable) throws Exception {
    assertFalse(startsJava(Map.of(variable, "7")));
  }

  private boolean startsJava(Map<String, String> variables) throws Exception {
    SourceTree tree = SourceTree.in(home);
    tree.script("jdk/bin/java", "touch started");
    tree.script("jdk/lib/server/classes.jsa", "");
    tree.script("lib/garrison.jar", "");
    Files.createDirectory(home.resolve(".javacpp"));
    Files.copy(Path.of("../bin/share-classes"), home.resolve("bin/share-classes"));
    // The background process inherits descriptor 10, so cat ends only after it
    ProcessBuilder builder =
        new ProcessBuilder(
                "bash",
                "-o",
                "pipefail",
                "-c",
                "bash bin/share-classes runner jdk 'lib/*' 10>&1 | cat")
            .directory(home.toFile());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("HOME", home.toString());
    builder.environment().putAll(variables);
    Outcome outcome = Outcome.of(builder);
    assertEquals(0, outcome.status(), outcome.err());
    return Files.exists(home.resolve("started"));
  }
}
