package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.RunningProgram;
import org.junit.jupiter.api.Test;

/** Deployments over SSH, across a network that fails. */
class HostsIT extends HostsSuite {
  @Test
  void nodesAreDeployedToOtherHosts() throws Exception {
    boot("alpha", "beta");
    try (RunningProgram run =
        startOn("alpha", DEPLOY + "--runner '" + LIGHT + " --max-step 3 --checkpoint-dir -'")) {
      assertEquals(0, run.status(), run::text);
    }
  }
}
