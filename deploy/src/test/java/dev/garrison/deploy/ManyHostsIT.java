package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.results.records.StepMetrics;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares a run on many hosts with the same run in one process. */
class ManyHostsIT extends HostsSuite {
  private static final int NODES = 20;
  private static final int STEPS = 60;

  /** The model's vectors are longer than a frame. */
  private static final String OPTIONS =
      "--dataset blobs,features:784 --model mlp --nb-workers %d --f 4 --step-timeout none --max-step %d"
          .formatted(NODES, STEPS);

  private List<?> checksums(String run) {
    return steps("hosts/alpha/home/tester/" + run).stream().map(StepMetrics::checksum).toList();
  }

  @Test
  void theDefaultDefenceKeepsItsBitsOnTwentyNodes() throws Exception {
    boot("alpha", IntStream.range(0, NODES).mapToObj(k -> "node" + k).toArray(String[]::new));
    runOn("alpha", 0, "garrison train " + OPTIONS + " --checkpoint-dir alone");
    startOn("alpha", DEPLOY).await("cluster is up");
    String spread = " --server @cluster.json --no-wait --checkpoint-dir spread";
    System.out.println(runOn("alpha", 0, "garrison train " + OPTIONS + spread));
    assertEquals(STEPS, checksums("spread").size());
    assertEquals(checksums("alone"), checksums("spread"));
  }
}
