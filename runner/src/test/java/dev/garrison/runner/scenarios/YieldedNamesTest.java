package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.transport.Transport;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's plugin takes the name of a bundled one. */
class YieldedNamesTest {
  @TempDir private Path dir;

  private PluginRegistry load(String... declarations) throws IOException {
    List<String> words = new ArrayList<>(List.of("-proc:none", "-d", dir.toString()));
    for (int k = 0; k < declarations.length; k++) {
      String source = "package org.example; " + declarations[k].replace("CLASS", "Own" + k);
      words.add(Files.writeString(dir.resolve("Own" + k + ".java"), source).toString());
    }
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler().run(null, null, null, words.toArray(String[]::new)));
    return PluginRegistry.load(Kinds.ALL, List.of(dir));
  }

  private static String plugin(PluginKind<?> kind, String name, String body) {
    return "@dev.garrison.core.Plugin(name = \"%s\", summary = \"mine\") public final class CLASS implements %s { %s }"
        .formatted(name, kind.type().getName(), body);
  }

  private static String rule(String name) {
    return plugin(
        Aggregator.KIND,
        name,
        "public void aggregate(dev.garrison.aggregators.Proposals rows, float[] out) {}");
  }

  private static String transport(String name) {
    return plugin(
        Transport.KIND,
        name,
        "public dev.garrison.cluster.WorkerPool open(dev.garrison.runner.transport.TransportRun run) { return null; }");
  }

  @Test
  void bundledNamesGoToTheUsersPlugins() throws IOException {
    try (PluginRegistry registry = load(transport("sites"), transport("rehearsal"), rule("krum"))) {
      assertEquals("org.example.Own0", registry.describe(Transport.KIND, "sites").type().getName());
      assertEquals(
          "org.example.Own1", registry.describe(Transport.KIND, "rehearsal").type().getName());
      assertEquals("org.example.Own2", registry.describe(Aggregator.KIND, "krum").type().getName());
    }
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--dataset logreg --aggregator median --nb-workers 3 --max-step 1 --checkpoint-dir - --plugins "
                    + dir));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains("aggregator \"krum\" means org.example.Own2"), outcome.err());
  }

  @Test
  void twoPluginsOfTheUserStillClash() {
    String message =
        assertThrows(UserException.class, () -> load(rule("foolsgold"), rule("foolsgold")))
            .getMessage();
    assertTrue(message.contains("Own0") && message.contains("Own1"), message);
  }
}
