package dev.garrison.compare.sweep.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.common.base.Joiner;
import dev.garrison.core.OptionValues;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.scenarios.OwnNet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which edits give a sweep's run another identity. */
@Tag("gate")
class UserCodeInSweepsTest {
  @TempDir private Path folder;

  private Manifest manifest(OwnNet net) {
    OptionValues options =
        Request.arguments(
            ("--dataset blobs,features:4 --model own-net --aggregator average --nb-workers 2 --until-step 2 --plugins "
                    + Joiner.on(' ').join(net.places()))
                .split(" "));
    try (Manifests manifests = new Manifests(options)) {
      return manifests.of(options, Manifests.config(options, folder.resolve("run")));
    }
  }

  @Test
  void theGraphAndTheResourcesCountButUnusedFilesDoNot() throws IOException {
    OwnNet net = new OwnNet(folder);
    net.editLibrary("Library.class.getResource(\"table.txt\") == null ? 2 : 1");
    Path resource = Files.writeString(net.places().get(1).resolve("table.txt"), "1");
    Manifest first = manifest(net);
    Files.writeString(resource.resolveSibling("unused.txt"), "1");
    assertEquals(first, manifest(net));

    Files.writeString(resource, "2");
    Manifest second = manifest(net);
    assertNotEquals(first, second);

    net.editSetting();
    assertNotEquals(second, manifest(net));
  }
}
