package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.sites.federation.Invitation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteUnitsTest {
  @Test
  void aSiteLearnsTheSchemasUnits(@TempDir Path dir) throws Exception {
    try (TestFederation sites = new TestFederation(dir)) {
      Files.writeString(
          dir.resolve("schema.json"),
          SchemaAnnotations.NONE.withUnits(Map.of("a", "%")).toJson(sites.experiment.schema()));
      sites.serve("model:jvm-logistic");
      Invitation invitation = sites.invite("site");
      try (SitePool pool = sites.pool(1, 0)) {
        pool.listen(sites.socket, 0);
        Future<Boolean> site = sites.join(invitation);
        pool.awaitReady(TestFederation.LONG);
        pool.complete();
        assertTrue(site.get());
      }
      assertEquals(
          Map.of("a", "%"), SchemaAnnotations.read(dir.resolve("site/server-schema.json")).units());
    }
  }
}
