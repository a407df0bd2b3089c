package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.cluster.NodeProcess;
import dev.garrison.experiments.tuning.TunedGraph;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two honest nodes. The second hosts worker 1, and computes as a processor without fused
 * multiply-adds.
 */
@Tag("process")
@Tag("gate")
class MixedProcessorsTest {
  private static final String SAID = "computes other bits than";
  private static final List<NodeProcess> NODES = new ArrayList<>();
  @TempDir private Path folder;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(TunedGraph.isAvailable(), "needs Linux on x86-64");
    NODES.add(NodeProcess.start(0, Optional.empty()));
    NODES.add(
        NodeProcess.start(0, Optional.empty(), Path.of(""), Map.of("ONEDNN_MAX_CPU_ISA", "SSE41")));
  }

  @AfterAll
  static void end() throws InterruptedException {
    for (NodeProcess node : NODES) {
      node.close();
    }
  }

  private Outcome run(String name, String options) {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--dataset blobs --onednn always --nb-workers 3 --aggregator average --max-step 4 "
                    + options,
                "--checkpoint-dir",
                folder.resolve(name).toString()));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private Outcome onNodes(String options) {
    String cluster =
        "{\"ps\":[\"127.0.0.1:7000\"],\"workers\":[\"127.0.0.1:%s\",\"127.0.0.1:%s\"]}"
            .formatted(NODES.get(0).port(), NODES.get(1).port());
    return run("nodes", options + " --insecure --no-wait --step-timeout 600 --server " + cluster);
  }

  private List<String> checksums(String name) throws IOException {
    List<String> all = new ArrayList<>();
    MetricsFile.read(folder.resolve(name).resolve("metrics.csv"), row -> all.add(row.checksum()));
    return all;
  }

  @Test
  void auditsAccuseNobodyAndGiveTheBitsOfOneProcess() throws IOException {
    String options = "--f 1 --audit 1 --exclude-after 2";
    String said = onNodes(options).err();
    assertTrue(said.contains(SAID), said);
    assertFalse(said.contains("wrongly"), said);
    run("alone", options);
    assertEquals(checksums("alone"), checksums("nodes"));
  }

  @Test
  void onlyAnExactVoteWarns() {
    String options = "--overwrite --assignment groups,size:3 --pre-aggregators vote";
    assertTrue(onNodes(options).err().contains(SAID));
    assertFalse(onNodes(options + ",tolerance:0.001").err().contains(SAID));
  }

  @Test
  void nodesCheckTheirOwnKernelsAndTheRunRecordsIt() {
    String options = "--lr 0.1 --model dev.garrison.cluster.MistunedModel";
    // The last digit that the result line has
    assertEquals(run("alone", options).result("loss"), onNodes(options).result("loss"), 2e-3);
    assertEquals(
        2,
        SavedRun.read(folder.resolve("nodes"))
            .json()
            .getAsJsonObject("kernel-fallbacks")
            .getAsJsonArray("elsewhere")
            .size());
  }
}
