package dev.garrison.experiments.npz;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NpzFileTest {
  private static final Path NUMPY = Path.of("src/test/resources/npz/types.npz");
  @TempDir Path dir;

  @ParameterizedTest
  @ValueSource(strings = {"i1", "i2", "i4", "i8", "u1", "u2", "u4", "u8", "f2", "f4", "f8"})
  void readsWhatNumPyWrites(String type) {
    float[] expected = new float[24];
    for (int k = 0; k < 24; k++) {
      expected[k] = type.startsWith("u") ? k * 11f : (k - 12) / (type.startsWith("f") ? 4f : 1f);
    }
    assertArrayEquals(expected, read(NUMPY, type));
    assertArrayEquals(expected, read(NUMPY, type + "_big_fortran"));
  }

  @Test
  void readsExtremesAndText() {
    assertArrayEquals(new float[] {1, 0}, read(NUMPY, "bool"));
    assertArrayEquals(new float[] {0x1p-24f, -0f, 65504}, read(NUMPY, "half"));
    assertArrayEquals(new float[] {0x1p64f}, read(NUMPY, "huge"));
    try (NpzFile file = NpzFile.open(NUMPY)) {
      NpyArray text = file.array("text");
      assertEquals(List.of("é", "cat"), List.of(text.readText(), text.readText()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "object, pickled",
    "complex, type <c16",
    "fields, named fields",
    "text, holds text",
    "x, has no array x"
  })
  void refusesOtherArrays(String name, String part) {
    String message = assertThrows(UserException.class, () -> read(NUMPY, name)).getMessage();
    assertTrue(message.contains(part), message);
  }

  @Test
  @Tag("gate")
  void bothOrdersGiveTheSameRowsForAnyShape() throws IOException {
    Random random = new Random(1);
    for (int trial = 0; trial < 30; trial++) {
      int height = 1 + random.nextInt(5);
      int width = 1 + random.nextInt(5);
      // The first array is larger than a block
      int rows = trial == 0 ? 2_200_000 / (height * width) : 1 + random.nextInt(9);
      float[] values = new float[rows * height * width];
      ByteBuffer byRow = ByteBuffer.allocate(8 * values.length);
      ByteBuffer byColumn = ByteBuffer.allocate(8 * values.length);
      for (int k = 0; k < values.length; k++) {
        values[k] = random.nextFloat();
        byRow.putDouble(values[k]);
        byColumn.putDouble(
            8 * (k / (height * width) + rows * (k / width % height + height * (k % width))),
            values[k]);
      }
      for (boolean fortran : List.of(false, true)) {
        byte[] array =
            Npys.array(
                ">f8",
                fortran,
                rows + ", " + height + ", " + width,
                (fortran ? byColumn : byRow).array());
        assertArrayEquals(values, read(Files.write(dir.resolve("a.npy"), array), "x"));
      }
    }
  }

  @Test
  void damageNeverChangesAValue() throws IOException {
    Random random = new Random(2);
    byte[] sound =
        Files.readAllBytes(Npys.zip(dir.resolve("a.npz"), Npys.floats("2, 2", 1, 2, 3, 4)));
    for (int trial = 0; trial < 3 * sound.length; trial++) {
      byte[] damaged = sound.clone();
      damaged[trial / 3] = (byte) random.nextInt();
      Path file =
          Files.write(
              dir.resolve(trial + ".npz"),
              trial % 3 == 0 ? Arrays.copyOf(sound, trial / 3) : damaged);
      try {
        assertArrayEquals(new float[] {1, 2, 3, 4}, read(file, "x_train"));
      } catch (UserException e) {
        assertTrue(e.getMessage().startsWith(file + ": "), e.getMessage());
      }
    }
  }

  private static float[] read(Path path, String name) {
    try (NpzFile file = NpzFile.open(path)) {
      NpyArray array = file.array(name);
      float[] values = new float[array.rows() * array.rowSize()];
      for (int row = 0; row < array.rows(); row++) {
        array.read(values, row * array.rowSize());
      }
      return values;
    }
  }
}
