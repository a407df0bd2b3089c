package dev.garrison.experiments.tensors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import dev.garrison.core.UserException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompanionsTest {
  private static final Gson GSON = new Gson();

  @TempDir Path folder;
  @TempDir Path out;

  /** A model of one value, with these marks in its metadata. */
  private NamedTensors model(Map<String, ?> marks) throws IOException {
    Map<String, String> metadata = new HashMap<>();
    marks.forEach((key, value) -> metadata.put("garrison." + key, GSON.toJson(value)));
    Map<String, ?> tensor =
        Map.of("dtype", "F32", "shape", List.of(1), "data_offsets", List.of(0, 4));
    byte[] header = GSON.toJson(Map.of("__metadata__", metadata, "w", tensor)).getBytes(UTF_8);
    ByteBuffer file = ByteBuffer.allocate(header.length + 12).order(ByteOrder.LITTLE_ENDIAN);
    Files.write(folder.resolve(TensorFiles.MODEL), file.putLong(header.length).put(header).array());
    TensorFiles files = TensorFiles.read(folder);
    Optional<String> none = Optional.empty();
    return new NamedTensors(
        files, new TensorRoles(files, new TensorRoles.Choices(true, true, none, none, none)));
  }

  private static String packed(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(text.getBytes(UTF_8));
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private List<String> exported() throws IOException {
    try (Stream<Path> all = Files.walk(out)) {
      return all.filter(Files::isRegularFile).map(f -> "" + out.relativize(f)).sorted().toList();
    }
  }

  @Test
  void theExportGetsTheFilesInTheMetadataAndTheBaseModel() throws IOException {
    Map<String, String> files = Map.of("vocab.txt", packed("später"), "a/b.jinja", packed(""));
    model(Map.of("format", 4, "companions", files, "base", Map.of("v", "w")))
        .write(out, new float[] {3});
    assertEquals(
        List.of("a/b.jinja", "base_model.safetensors", "model.safetensors", "vocab.txt"),
        exported());
    assertEquals("später", Files.readString(out.resolve("vocab.txt")));
    float[] value = new float[1];
    TensorFiles.read(out.resolve("base_model.safetensors")).tensors().get("v").copyTo(value, 0);
    assertEquals(3, value[0]);
  }

  @Test
  void aFolderGivesItsTokenizerButNoCodeOrOtherFiles() throws IOException {
    for (String name :
        "config.json generation_config.json spiece.model tokenizer.py training_args.bin patients.txt trainer_state.json"
            .split(" ", -1)) {
      Files.writeString(folder.resolve(name), "{}");
    }
    model(Map.of()).write(out, new float[1]);
    assertEquals(
        List.of("config.json", "generation_config.json", "model.safetensors", "spiece.model"),
        exported());
  }

  @ParameterizedTest
  @ValueSource(strings = {"tokenizer.py", "a.pkl", "../a.json", "/a.json", "config.json"})
  void refusesWhatIsNoDataFileOfTheExport(String name) throws IOException {
    Map<String, ?> marks = Map.of("companions", Map.of(name, packed("")));
    String message = assertThrows(UserException.class, () -> model(marks)).getMessage();
    assertTrue(message.contains("no data file"), message);
  }

  @Test
  void refusesADamagedFileBeforeTheRun() throws IOException {
    Map<String, ?> marks = Map.of("companions", Map.of("a.txt", packed("a").substring(0, 16)));
    String message = assertThrows(UserException.class, () -> model(marks)).getMessage();
    assertTrue(message.contains("damaged"), message);
  }

  @Test
  void format4SaysWhetherItsLabelsWereStated() throws IOException {
    List<String> labels = List.of("a", "b");
    assertTrue(model(Map.of("format", 3, "labels", labels)).requiresLabels());
    assertFalse(model(Map.of("format", 4, "labels", labels)).requiresLabels());
    assertTrue(
        model(Map.of("format", 4, "labels", labels, "labels-stated", true)).requiresLabels());
  }
}
