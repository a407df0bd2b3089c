package dev.garrison.experiments.tensors;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.HashCode;
import com.google.common.io.Resources;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Weight;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fixture is from garrison.torch.save, and has one tensor in each role. */
class NamedTensorsTest {
  @TempDir Path folder;
  @TempDir Path out;
  private Path file;

  @BeforeEach
  void copyTheFixture() throws IOException {
    byte[] bytes =
        Resources.toByteArray(NamedTensorsTest.class.getResource("format-2.safetensors"));
    file = Files.write(folder.resolve("initial"), bytes);
  }

  private static NamedTensors read(Path file) {
    return read(file, true, null, null, null);
  }

  private static NamedTensors read(
      Path file, boolean marks, String train, String frozen, String local) {
    return (NamedTensors)
        new Tensors(
                file,
                true,
                marks,
                Optional.ofNullable(train),
                Optional.ofNullable(frozen),
                Optional.ofNullable(local))
            .model();
  }

  private static String roles(NamedTensors model) {
    return String.join(
        "; ",
        model.weights(null).stream().map(Weight::name).collect(joining(" ")),
        model.state(null).stream().map(Weight::name).collect(joining(" ")),
        model.kept().stream().map(kept -> kept.name() + ":" + kept.kind()).collect(joining(" ")));
  }

  private float[] exported(String name) throws IOException {
    StoredTensor tensor = TensorFiles.read(out).tensors().get(name);
    float[] values = new float[(int) tensor.size()];
    tensor.copyTo(values, 0);
    return values;
  }

  @ParameterizedTest
  @CsvSource({
    "true,,,, head; count; body:FROZEN twin:TIED own:LOCAL",
    "false,,,, head twin; body count; own:LOCAL",
    "true, b*,,, body; count; head:FROZEN twin:TIED own:LOCAL",
    "true, twin+body, count,, body head; ; count:FROZEN twin:TIED own:LOCAL"
  })
  void marksAndArgumentsDecideWhatTravels(
      boolean marks, String train, String frozen, String local, String roles) {
    assertEquals(roles, roles(read(file, marks, train, frozen, local)));
  }

  @Test
  void aFrozenLayerThatIsTrainedAfterAllHasItsStatisticsAsState() throws IOException {
    String header =
        """
        {"__metadata__": {"garrison.frozen": "['bn.weight', 'bn.running_var']"},
         "bn.weight": {"dtype": "F32", "shape": [1], "data_offsets": [0, 4]},
         "bn.running_var": {"dtype": "F32", "shape": [1], "data_offsets": [4, 8]}}\
        """;
    Files.write(
        file,
        StoredTensor.buffer(16 + header.length())
            .putLong(header.length())
            .put(header.getBytes(ISO_8859_1))
            .array());
    assertEquals("bn.weight; bn.running_var; ", roles(read(file, true, "bn", null, null)));
  }

  @Test
  void aPipeIsReadLikeAFile() throws IOException, InterruptedException {
    Path pipe = folder.resolve("pipe");
    assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    Process writer = new ProcessBuilder("cp", file.toString(), pipe.toString()).start();
    try {
      read(pipe).write(out, new float[] {7, 6});
    } finally {
      writer.destroy();
    }
    assertArrayEquals(new float[] {0.1f, 0.2f}, exported("body"));
  }

  @Test
  void theHashesAreThoseOfPyTorchsThreePrecisions() {
    assertEquals(
        List.of(
            "10f189becc7cf227557e11f3999c4d6c",
            "571d883471cd8195eb94a418388c277f",
            "a7f82c42781ce1ef04d91b50383e1ab7"),
        read(file).kept().get(0).sha256().stream().map(HashCode::toString).toList());
  }

  @Test
  void theExportHasConstantsAndTiesAlsoAfterTheFileWasDeleted() throws IOException {
    NamedTensors model = read(file);
    Files.delete(file);
    model.write(out, new float[] {7, 6});
    assertArrayEquals(new float[] {0.1f, 0.2f}, exported("body"));
    assertArrayEquals(new float[] {7}, exported("head"));
    assertArrayEquals(new float[] {7}, exported("twin"));
  }

  @Test
  void anExportWithoutItsLocalTensorsStartsAnotherRun() throws IOException {
    read(file, true, "body", null, "twin").write(out, new float[] {1, 2, 3});
    assertEquals(List.of("body", "count"), TensorFiles.read(out).tensors().keySet().asList());
    assertEquals("body; count; head:LOCAL own:LOCAL twin:LOCAL", roles(read(out)));
  }

  @Test
  void aFileThatChangedInPlaceIsNotExported() throws IOException {
    NamedTensors model = read(file);
    Files.write(file, new byte[(int) Files.size(file)]);
    assertRefused(() -> model.write(out, new float[2]), "has changed since");
  }

  @Test
  void refusesALaterFormatAndAnUnknownLayer() throws IOException {
    assertRefused(() -> read(file, true, "hea", null, null), "no tensor or layer is named");
    Files.writeString(
        file, Files.readString(file, ISO_8859_1).replace("\"2\"", "\"5\""), ISO_8859_1);
    assertRefused(() -> read(file), "has format 5");
  }

  @Test
  void shardsBecomeOneFileWithTheirConfiguration() throws IOException {
    assertRefused(() -> read(folder), "the folder has no");
    shards(40_000);
    Files.writeString(folder.resolve("config.json"), "{}");
    read(folder, true, "a", null, null).write(out, new float[] {1.001f});
    assertArrayEquals(new float[] {1}, exported("a"));
    assertArrayEquals(new float[40_000], exported("b"));
    assertEquals("{}", Files.readString(out.resolve("config.json")));
    Files.delete(folder.resolve("b"));
    assertRefused(() -> read(folder), "shard b: cannot be read");
    index("a");
    assertRefused(() -> read(folder), "lacks tensors");
    index("../b");
    assertRefused(() -> read(folder), "beside the index");
  }

  /** It reads a sparse file of over 2 GiB. */
  @Test
  @Tag("long")
  void onlyWhatTravelsHasASizeLimit() throws IOException {
    shards((1 << 30) + 1);
    TensorFiles files = TensorFiles.read(folder);
    assertEquals(1, training(files, "a").weights(null).size());
    assertRefused(() -> training(files, "*"), "would travel");
  }

  private static NamedTensors training(TensorFiles files, String layers) {
    TensorRoles.Choices choices =
        new TensorRoles.Choices(
            true, true, Optional.of(layers), Optional.empty(), Optional.empty());
    return new NamedTensors(files, new TensorRoles(files, choices));
  }

  private void shards(int size) throws IOException {
    zeros("a", "BF16", 1);
    zeros("b", "F16", size);
    index("b");
  }

  private void index(String second) throws IOException {
    Files.writeString(
        folder.resolve("model.safetensors.index.json"),
        "{\"weight_map\":{\"a\":\"a\",\"b\":\"%s\"}}".formatted(second));
  }

  private void zeros(String name, String type, long size) throws IOException {
    String header =
        "{\"%s\":{\"dtype\":\"%s\",\"shape\":[%s],\"data_offsets\":[0,%s]}}"
            .formatted(name, type, size, 2 * size);
    try (RandomAccessFile shard = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
      shard.writeLong(Long.reverseBytes(header.length()));
      shard.writeBytes(header);
      shard.setLength(shard.length() + 2 * size);
    }
  }

  private static void assertRefused(Executable work, String cause) {
    String message = assertThrows(UserException.class, work).getMessage();
    assertTrue(message.contains(cause), message);
  }
}
