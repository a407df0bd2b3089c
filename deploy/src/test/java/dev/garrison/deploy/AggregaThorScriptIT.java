package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.FreePorts;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of AggregaThor's experiments.sh, on this machine, with few images and steps. Slow
 * because it starts three JVMs.
 */
@Tag("process")
@Tag("long")
class AggregaThorScriptIT {
  private static final String NAME = "E=mnist-R=average-N=2-F=0-B=50";
  private static final int IMAGES = 100;

  @TempDir private Path folder;

  @Test
  void itTrains() throws Exception {
    writeImages("train");
    writeImages("t10k");
    int[] ports = FreePorts.take(2);
    String cluster =
        "{\"ps\":[\"127.0.0.1:%s\"],\"workers\":[\"127.0.0.1:%s\"]}".formatted(ports[0], ports[1]);
    // As in the script, the runner does not wait for the deployer
    try (RunningProgram deploy =
            start(
                "deploy",
                "--cluster "
                    + cluster
                    + " --deploy --id ps:0 --omit --ssh local --install-dir nodes");
        RunningProgram run =
            start(
                "runner",
                """
                --server %1$s --experiment mnist --aggregator average --nb-workers 2
                --nb-decl-byz-workers 0 --experiment-args batch-size:50 --max-step 50
                --stdout-to %2$s.stdout --stderr-to %2$s.stderr --evaluation-period -1
                --checkpoint-period 600 --summary-period -1 --evaluation-delta 1000
                --checkpoint-delta -1 --summary-delta 1000 --ev-job-name ps --no-wait
                """
                    .formatted(cluster, NAME))) {
      int status = run.status();
      deploy.terminate();
      assertEquals(0, deploy.status(), deploy::text);
      assertEquals(0, status, run::text);
      assertTrue(
          Files.readString(folder.resolve(NAME + ".stdout"))
              .contains("result: step=50 top1-X-acc=1.0000"),
          run::text);
    }
  }

  private RunningProgram start(String program, String options) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "env",
                "GARRISON_DATA_DIR=" + folder,
                "GARRISON_JAVA_OPTS=" + OwnJvm.BRIEF,
                Path.of(System.getProperty("garrison.root"), "bin", program)
                    .toRealPath()
                    .toString()));
    words.addAll(List.of(options.split("\\s+")));
    return DeployContract.start(words, folder);
  }

  /** Two classes: the upper half is white, or the lower one. */
  private void writeImages(String part) throws IOException {
    int half = 14 * 28;
    ByteBuffer images = ByteBuffer.allocate(16 + IMAGES * 2 * half);
    images.putInt(0x803).putInt(IMAGES).putInt(28).putInt(28);
    ByteBuffer labels = ByteBuffer.allocate(8 + IMAGES).putInt(0x801).putInt(IMAGES);
    for (int k = 0; k < IMAGES; k++) {
      int from = images.position() + (2 * k + k % 2) * half;
      Arrays.fill(images.array(), from, from + half, (byte) 255);
      labels.put((byte) (k % 2));
    }
    Path mnist = Files.createDirectories(folder.resolve("mnist"));
    Files.write(mnist.resolve(part + "-images-idx3-ubyte"), images.array());
    Files.write(mnist.resolve(part + "-labels-idx1-ubyte"), labels.array());
  }
}
