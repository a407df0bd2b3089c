package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepSizeTest {
  private static final String SCHEMA =
      """
      {"format": 1, "inputs": "table", "columns": [{"name": "x", "kind": "number"}],
       "label": {"name": "y", "kind": "class", "classes": ["no", "yes"]}}
      """;

  private static void assertNoted(String note, String options) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      String notes =
          Recommendation.of(registry, Request.arguments(options.split(" ", -1))).notes().toString();
      assertTrue(notes.contains(note), notes);
    }
  }

  @Test
  void aGuessedRateNamesItsOneCause(@TempDir Path folder) throws IOException {
    Path schema = Files.writeString(folder.resolve("schema.json"), SCHEMA);
    assertNoted(
        "the server has no examples to measure",
        "--nb-workers 3 --f 1 --sites fed --listen 127.0.0.1:1 --model logistic --schema "
            + schema);
    assertNoted(
        "the model is too large to measure",
        "--nb-workers 201 --f 100 --dataset blobs --model mlp,hidden:200000");
  }
}
