package dev.garrison.cloud;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster's life on moto, an independent model of EC2. Long, since it starts several JVMs. */
@Tag("process")
@Tag("extras")
@Tag("long")
class MotoIT {
  @TempDir private Path folder;
  private int port;

  @Test
  void aClusterIsLaunchedGrownAndShutDownBesideAnother() throws Exception {
    Path program = Engines.installed("moto/bin/moto_server");
    port = FreePorts.take(1)[0];
    try (RunningProgram moto =
        new RunningProgram(isolated(program.toString(), "-H", "127.0.0.1", "-p", "" + port))) {
      moto.await("Running on");
      assertTrue(cloud("launch", "other", 1).startsWith("other is up: 2 machines"));
      assertTrue(cloud("launch", "lab", 2).startsWith("lab is up: 3 machines"));
      assertTrue(cloud("launch", "lab", 3).startsWith("lab is up: 4 machines"));
      assertEquals("4 machines ended\n", cloud("shutdown", "lab", 3));
      assertEquals("2 machines ended\n", cloud("shutdown", "other", 1));
    }
  }

  private String cloud(String verb, String name, int workers) throws Exception {
    Files.writeString(
        folder.resolve(name),
        """
        {"name": "%s", "n_workers": %d, "key_name": "k", "image_id": "ami-12c6146b", "region": "us-west-2"}
        """
            .formatted(name, workers));
    Outcome outcome =
        Outcome.of(
            isolated(
                System.getProperty("garrison.root") + "/bin/cloud",
                verb,
                name,
                "--yes",
                "--endpoint",
                "http://127.0.0.1:" + port));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.out();
  }

  /** With dummy keys, and nothing of the user's account. */
  private ProcessBuilder isolated(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    Map<String, String> variables = builder.environment();
    variables.keySet().removeIf(name -> name.matches("(?i)AWS_.*|.*_proxy"));
    variables.put("AWS_ACCESS_KEY_ID", "dummy");
    variables.put("AWS_SECRET_ACCESS_KEY", "dummy");
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
    variables.put("AWS_CONFIG_FILE", "none");
    variables.put("AWS_SHARED_CREDENTIALS_FILE", "none");
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("GARRISON_JAVA_OPTS", OwnJvm.BRIEF + " -Xshare:auto");
    return builder;
  }
}
