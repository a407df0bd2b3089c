package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.FreePorts;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TensorFlowServersIT extends EngineSuite {
  private static String servers(int count, String run) throws IOException {
    return deploy(FreePorts.take(count))
        + "--launcher local --transport tensorflow --insecure --runner '"
        + run
        + "'";
  }

  @Test
  @Tag("long")
  void giveTheSameBitsAndAWarning() throws Exception {
    assertTrue(assertSameBits(servers(2, THIRTY)).contains("no TLS and no authentication"));
  }

  @Test
  @Tag("long")
  void aKilledServerIsMissingAndComesBack() throws Throwable {
    RunningProgram job = start(servers(3, ENDLESS));
    job.await("cluster is up");
    awaitLossAndReturn("run", () -> processes("TensorFlowMain").get(0).destroyForcibly());
    // Without any server, the step waits
    processes("TensorFlowMain").forEach(ProcessHandle::destroyForcibly);
    int before = steps("run").size();
    until("the run goes on", () -> steps("run").size() > before + 20);
    job.terminate();
    assertEquals(143, job.status(), job::text);
    assertEndedInOrder("run");
  }
}
