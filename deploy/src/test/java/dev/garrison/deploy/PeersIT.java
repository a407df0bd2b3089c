package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.FreePorts;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes without a server, deployed on this machine. */
@Tag("process")
@Tag("long")
class PeersIT {
  @TempDir private Path folder;
  private RunningProgram deploy;

  @AfterEach
  void nothingIsLeft() throws Exception {
    if (deploy != null) {
      deploy.close();
    }
    for (ProcessHandle node : nodes()) {
      node.onExit().get(2, TimeUnit.MINUTES);
    }
  }

  @Test
  void theyTrainThroughTheDeathOfOneOfThem() throws Exception {
    Path root = Path.of(System.getProperty("garrison.root")).toRealPath();
    String cluster =
        Arrays.stream(FreePorts.take(4))
            .mapToObj(port -> "\"127.0.0.1:" + port + "\"")
            .collect(Collectors.joining(",", "{\"peers\":[", "]}"));
    deploy =
        DeployContract.start(
            List.of(
                root.resolve("bin/deploy").toString(),
                "--cluster",
                cluster,
                "--deploy",
                "--graph",
                "complete",
                "--ssh",
                "local",
                "--install-dir",
                folder.resolve("installed").toString(),
                "--env",
                "GARRISON_JAVA_OPTS=" + OwnJvm.BRIEF,
                "--runner",
                "--experiment digits,model:logistic --learning-rate-args initial-rate:0.1"
                    + " --max-step 700 --checkpoint-delta 100 --checkpoint-dir run --swap-timeout 1"),
            folder);
    deploy.await("4 nodes are up and train");
    deploy.await("  slowest peers:");
    List<ProcessHandle> nodes = nodes();
    assertEquals(4, nodes.size());
    assertTrue(nodes.get(2).destroyForcibly());
    deploy.await("ended: ");
    deploy.await(": up");
    String last = deploy.await("; 4 of 4 are done");
    double least = Double.parseDouble(last.replaceAll(".* from ([0-9.]+) to .*", "$1"));
    assertTrue(least > 0.75, deploy::text);
    // Whether it is back before the others finish depends on the machine
    assertEquals(last.contains("ended alone") ? 3 : 0, deploy.status(), deploy::text);
    assertEquals(List.of(), nodes());
  }

  /** Processes of nodes, by what only this test has in their command lines. */
  private List<ProcessHandle> nodes() {
    return ProcessHandle.allProcesses()
        .filter(process ->
            process
                .info()
                .commandLine()
                .filter(line -> line.contains(folder + "/installed"))
                .filter(line -> line.contains(" dev.garrison.deploy.node.PeerMain "))
                .isPresent())
        .toList();
  }
}
