package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.Main;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerMemoryTest extends SiteCommands {
  @ParameterizedTest
  @ValueSource(strings = {"average --worker-momentum 0.9", "foolsgold"})
  void theSitesMomentaAndARulesHistoryCountBeforeTraining(String defence)
      throws InterruptedException {
    // At 5 to 7 parameters for each hidden unit, the proposals alone take over half of the heap
    long hidden = Runtime.getRuntime().maxMemory() * 2 / 3 / 10_000 / Float.BYTES / 6;
    String options =
        training(
            "--aggregator %s --max-step 1 --model mlp,hidden:%d%s"
                .formatted(defence, hidden, served()));
    assertEquals(
        2,
        Main.run(stop, words(options.replace("--nb-workers 3", "--nb-workers 10000"))),
        printed::err);
    assertTrue(printed.err().contains("this run does not fit into memory"), printed::err);
  }
}
