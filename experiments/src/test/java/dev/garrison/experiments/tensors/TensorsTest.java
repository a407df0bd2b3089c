package dev.garrison.experiments.tensors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Weight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TensorsTest {
  private static final String HEADER =
      """
      {"w":{"dtype":"F32","shape":[1,2],"data_offsets":[0,8]},
       "b":{"dtype":"F64","shape":[1],"data_offsets":[8,16]},
       "n.running_var":{"dtype":"F32","shape":[1],"data_offsets":[16,20]},
       "count":{"dtype":"I64","shape":[],"data_offsets":[20,28]},
       "mask":{"dtype":"BOOL","shape":[1],"data_offsets":[28,29]},
       "__metadata__":{"format":"pt"}}\
      """;

  @TempDir Path folder;

  private static byte[] file(String header, float w, long count) {
    byte[] json = header.getBytes(UTF_8);
    return ByteBuffer.allocate(8 + json.length + 29)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putLong(json.length)
        .put(json)
        .putFloat(w)
        .putFloat(2)
        .putDouble(3)
        .putFloat(4)
        .putLong(count)
        .put((byte) 1)
        .array();
  }

  private Tensors read(byte[] bytes) throws IOException {
    return read(bytes, true);
  }

  private Tensors read(byte[] bytes, boolean keras) throws IOException {
    Path file = Files.write(folder.resolve("initial"), bytes);
    return new Tensors(file, keras, true, Optional.empty(), Optional.empty(), Optional.empty());
  }

  private Safetensors open(byte[] bytes) throws IOException {
    return Safetensors.open(
        Files.write(folder.resolve("any"), bytes), Hashing.sha256().newHasher());
  }

  @Test
  void startsFromTheFileWithoutAGraph() throws IOException {
    Tensors tensors = read(file(HEADER, 1, 5));
    try (Replica replica =
        new Replica(tensors.model(), tensors.train().shape(), ReplicaOptions.defaults())) {
      assertArrayEquals(new float[] {3, 1, 2}, replica.initialParameters(new Seed(1)));
      assertArrayEquals(new float[] {5, 1, 4}, replica.initialState());
      assertEquals(List.of(3, 3), List.of(replica.dimension(), replica.stateSize()));
      assertEquals(
          NamedTensors.NO_GRAPH,
          assertThrows(UserException.class, () -> replica.lane(1)).getMessage());
    }
    assertEquals(
        Hashing.sha256().hashBytes(file(HEADER, 1, 5)).toString(), tensors.fingerprint().model());
    assertNotEquals(tensors.fingerprint(), read(file(HEADER, 0, 5)).fingerprint());
  }

  @Test
  void exportsTheSameFormWithTheNearestValues() throws IOException {
    try (Parameters trained =
        Parameters.copyOf(new float[] {3, -7, 2})
            .withState(Parameters.copyOf(new float[] {8.6f, 3, 4}))) {
      ModelExport.savedModel(
          folder.resolve("out"), read(file(HEADER, 1, 5)), trained, Optional.empty());
    }
    assertArrayEquals(
        file(HEADER, -7, 9), Files.readAllBytes(folder.resolve("out/model.safetensors")));
  }

  @ParameterizedTest
  @CsvSource({"n/moving_variance, true", "n/moving_mean:0, true", "n/moving_variance, false"})
  void theStatisticsOfKerasAreStateUnlessSwitchedOff(String name, boolean on) throws IOException {
    byte[] bytes = file(HEADER.replace("n.running_var", name), 1, 5);
    Tensors tensors = read(bytes, on);
    assertEquals(
        on ? List.of("count", "mask", name) : List.of("count", "mask"),
        tensors.model().state(tensors.train().shape()).stream().map(Weight::name).toList());
  }

  @Test
  void theMetadataSayWhichFloatsAreState() throws IOException {
    Tensors tensors =
        read(file(HEADER.replace("format", "garrison.state").replace("pt", "[\\\"b\\\"]"), 1, 5));
    assertEquals(
        List.of("b", "count", "mask"),
        tensors.model().state(tensors.train().shape()).stream().map(Weight::name).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "F64 | F8_E4M3 | save it as float32",
        "[1,2] | [-1,-2] | no negative number",
        "[1,2] | [2000000000,2000000000,9] | bytes apart",
        "[8,16] | [0,8] | do not fill it",
        "format\":\"pt | garrison.state\":\"[\\\"x\\\"] | s name"
      })
  void refusesAWrongHeader(String right, String wrong, String cause) {
    assertRefused(file(HEADER.replace(right, wrong), 1, 5), cause);
  }

  @Test
  void refusesOtherFilesAndValuesThatAFloatCannotHold() {
    assertRefused("PK, as torch.save begins".getBytes(UTF_8), "garrison.torch.save");
    assertRefused(file(HEADER, Float.NaN, 5), "got NaN");
    assertRefused(file(HEADER, 1, (1 << 24) + 1), "integers up to 2^24");
  }

  @Test
  void damageIsAlwaysAnErrorOfOneLine() throws IOException {
    byte[] whole = file(HEADER, 1, 5);
    SplittableRandom random = new SplittableRandom(1);
    for (int at = 0; at < whole.length; at++) {
      byte[] cut = Arrays.copyOf(whole, at);
      assertThrows(UserException.class, () -> open(cut));
      byte[] changed = whole.clone();
      changed[at] = (byte) random.nextInt(128);
      try {
        assertEquals(5, open(changed).tensors().size());
      } catch (UserException e) {
        assertEquals(1, e.getMessage().lines().count(), e.getMessage());
      }
    }
  }

  private void assertRefused(byte[] bytes, String cause) {
    String message = assertThrows(UserException.class, () -> read(bytes)).getMessage();
    assertTrue(message.contains(cause), message);
  }
}
