package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassChoiceTest {
  @Test
  void aModelThatNamesNoClassesIsNotAdvisedASampler(@TempDir Path folder) throws IOException {
    byte[] header =
        "{\"w\":{\"dtype\":\"F32\",\"shape\":[1],\"data_offsets\":[0,4]}}"
            .getBytes(StandardCharsets.UTF_8);
    Path file =
        Files.write(
            folder.resolve("m.safetensors"),
            ByteBuffer.allocate(Long.BYTES + header.length + Float.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(header.length)
                .put(header)
                .array());
    String options =
        "--nb-workers 3 --f 1 --sites fed --listen 127.0.0.1:1 --experiment tensors,file:" + file;

    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      String notes =
          Recommendation.of(registry, Request.arguments(options.split(" ", -1))).notes().toString();
      assertTrue(notes.contains("sites draw their own batches"), notes);
      assertFalse(notes.contains("soft_balancing"), notes);
    }
  }
}
