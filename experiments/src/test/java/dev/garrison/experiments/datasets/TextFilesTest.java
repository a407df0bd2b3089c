package dev.garrison.experiments.datasets;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.Batch;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFilesTest {
  @TempDir private Path folder;

  @Test
  void anExampleIsBytesAndTheOnesThatFollow() throws IOException {
    Files.writeString(folder.resolve("b.txt"), "ghijklmnop");
    Files.writeString(folder.resolve("a.txt"), "abcdefABCD");
    Files.writeString(folder.resolve("notes.md"), "not read");
    Split split = new TextFiles(3, 0.4).load(folder);
    // abcdef and ghijkl, then ABCD and mnop
    assertEquals(3, split.train().size());
    assertEquals(2, split.test().size());
    Batch batch = new Batch(split.train().shape(), 2);
    split.train().read(1, batch, 0);
    split.test().read(0, batch, 1);
    assertArrayEquals(new float[] {'d', 'e', 'f', 'A', 'B', 'C'}, batch.inputs());
    assertArrayEquals(new float[] {'e', 'f', 'g', 'B', 'C', 'D'}, batch.targets());
    assertEquals('g', split.train().target(1));
  }

  @Test
  void mistakesAreNamed() throws IOException {
    Path file = Files.writeString(folder.resolve("a.txt"), "too short");
    TextFiles files = new TextFiles(64, 0.1);
    assertEquals(
        "text: path %s: has 8 bytes for training, an example takes 65; name more text or a smaller length"
            .formatted(file),
        assertThrows(UserException.class, () -> files.load(file)).getMessage());
    Files.delete(file);
    assertEquals(
        "text: path %s: has no .txt file; name a file or another folder".formatted(folder),
        assertThrows(UserException.class, () -> files.load(folder)).getMessage());
    UserException missing = assertThrows(UserException.class, () -> files.load(file));
    assertEquals(
        "text: path %s: cannot be read: no such file or folder".formatted(file),
        missing.getMessage());
  }

  @Test
  void encodingsCapitalsAndLinksChangeNoExample() throws IOException {
    String text = "Ein schöner Satz. ".repeat(20);
    Path clean = Files.createDirectory(folder.resolve("clean"));
    Files.writeString(clean.resolve("a.txt"), text);
    Files.writeString(clean.resolve("b.txt"), text);
    Path saved = Files.createDirectory(folder.resolve("saved"));
    Files.writeString(saved.resolve("a.txt"), text, UTF_16);
    Files.writeString(saved.resolve("B.TXT"), "\uFEFF" + text);
    Files.createSymbolicLink(saved.resolve("loop"), saved);
    Path link = Files.createSymbolicLink(folder.resolve("link"), saved);
    TextFiles reader = new TextFiles(8, 0.5);
    assertEquals(reader.load(clean).train().fingerprint(), reader.load(link).train().fingerprint());
  }
}
