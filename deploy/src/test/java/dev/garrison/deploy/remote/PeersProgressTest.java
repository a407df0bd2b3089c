package dev.garrison.deploy.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.garrison.cluster.tls.TaskId;
import org.junit.jupiter.api.Test;

class PeersProgressTest {
  @Test
  void oneLineTellsOfAllNodes() {
    PeersProgress all = new PeersProgress();
    all.note(new TaskId("p", 0), "step 90/100  loss 0.3  top1-X-acc 0.9000 at step 80");
    all.note(new TaskId("p", 1), "step 40/100  top1-X-acc 0.7000 at step 40");
    assertFalse(all.note(new TaskId("p", 2), "step 3: compute 1 ms"));
    assertEquals("step 90  accuracy mean 0.8000, min 0.7000  slowest p:1 at step 40", all.line());
  }
}
