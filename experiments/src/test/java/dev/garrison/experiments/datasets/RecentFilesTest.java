package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentFilesTest {
  private final RecentFiles recent = new RecentFiles();
  @TempDir Path folder;

  @Test
  void aFileIsReadAgainOnlyInAnotherWayOrAfterAChange() throws IOException {
    Path file = Files.write(folder.resolve("images"), new byte[1 << 20]);
    Dataset first = read(file, "plain");
    assertSame(first, read(file, "plain"));
    assertNotSame(first, read(file, "transposed"));

    Path other = Files.write(folder.resolve("other"), new byte[1 << 20]);
    Files.setLastModifiedTime(other, Files.getLastModifiedTime(file));
    Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);
    assertNotSame(first, read(file, "plain"));
  }

  @Test
  void smallAndMissingFilesAreLeftToTheReader() throws IOException {
    Path file = folder.resolve("images");
    assertNotSame(read(file, "plain"), read(file, "plain"));
    Files.write(file, new byte[100]);
    assertNotSame(read(file, "plain"), read(file, "plain"));
  }

  private Dataset read(Path file, String how) {
    DataShape shape = new DataShape(ImmutableList.of(1, 1, 1), 2);
    return recent.get(List.of(file), how, () -> new ImageDataset(shape, new byte[1], new byte[1]));
  }
}
