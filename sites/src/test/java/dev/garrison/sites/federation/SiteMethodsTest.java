package dev.garrison.sites.federation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.TestRuns;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import org.junit.jupiter.api.Test;

class SiteMethodsTest {

  @Test
  void aServerMayNotNameAFileEvenWithoutItsFolder() {
    PluginRegistry registry = TestRuns.registry();
    PluginSpec harmless = PluginSpec.parse("csv,label:ill");
    assertEquals(harmless, SiteMethods.checked(registry, Experiment.KIND, harmless));
    PluginSpec withFile = harmless.set("file", "rows.csv");
    String message =
        assertThrows(
                UserException.class, () -> SiteMethods.checked(registry, Experiment.KIND, withFile))
            .getMessage();
    assertTrue(message.contains("may name no path"), message);
  }
}
