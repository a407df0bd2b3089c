package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.tuning.TunedGraph;
import dev.garrison.sites.federation.Invitation;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteFallbackTest {
  @Test
  void aSiteChecksItsOwnKernelsAndTellsTheServer(@TempDir Path dir) throws Exception {
    assumeTrue(
        TunedGraph.isAvailable() && OneDnn.byDefault() == OneDnn.ALWAYS, "needs the tuned graph");
    try (TestFederation sites = new TestFederation(dir)) {
      sites.serve("model:mistuned");
      try (SitePool pool = sites.pool(1, 0)) {
        Invitation invitation = sites.invite("north");
        pool.listen(sites.socket, 0);
        Future<Boolean> site = sites.join(invitation);
        pool.awaitReady(TestFederation.LONG);
        assertEquals(Set.of("site north"), pool.kernelFallbacks());
        pool.complete();
        assertTrue(site.get());
      }
    }
  }
}
