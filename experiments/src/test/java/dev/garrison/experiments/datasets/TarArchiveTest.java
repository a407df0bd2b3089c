package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.MoreFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TarArchiveTest {
  @TempDir Path folder;

  private Path unpack(byte[] archive) throws IOException {
    Path inner = Files.createDirectories(folder.resolve("inner"));
    TarArchive.unpack(Files.write(folder.resolve("a.tgz"), archive), inner);
    return inner;
  }

  @Test
  void filesComeOutAsTheyWentIn() throws IOException {
    byte[] content = new byte[1025];
    Arrays.fill(content, (byte) 7);
    byte[] whole = new byte[512];
    Path inner =
        unpack(
            Tar.gz(
                ImmutableMap.of(
                    "a/", new byte[0], "a/long", content, "a/b/whole", whole, "c", new byte[0])));
    assertArrayEquals(content, Files.readAllBytes(inner.resolve("a/long")));
    assertArrayEquals(whole, Files.readAllBytes(inner.resolve("a/b/whole")));
    assertEquals(0, Files.size(inner.resolve("c")));
  }

  @Test
  void nothingIsWrittenOutsideTheFolder() throws IOException {
    byte[] archive = Tar.gz(Map.of("../escaped", new byte[1]));
    assertEquals(
        "has a file outside of its folder, ../escaped",
        assertThrows(IOException.class, () -> unpack(archive)).getMessage());
    assertFalse(Files.exists(folder.resolve("escaped")));
  }

  @Test
  void refusesWhatIsNoArchive() {
    assertThrows(IOException.class, () -> unpack(IdxSamples.gzip(new byte[100])));
    byte[] text = new byte[1024];
    Arrays.fill(text, (byte) 'x');
    assertEquals(
        "not a tar archive",
        assertThrows(IOException.class, () -> unpack(IdxSamples.gzip(text))).getMessage());
  }

  @Test
  void longNamesStayWholeAndLinksAreSkipped() throws IOException {
    String name = "a".repeat(120) + "/" + "b".repeat(120);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
      for (TarArchiveEntry entry :
          List.of(
              new TarArchiveEntry(name), new TarArchiveEntry("link", TarConstants.LF_SYMLINK))) {
        tar.putArchiveEntry(entry);
        tar.closeArchiveEntry();
      }
    }
    Path inner = unpack(IdxSamples.gzip(bytes.toByteArray()));
    assertEquals(0, Files.size(inner.resolve(name)));
    assertEquals(1, MoreFiles.listFiles(inner).size());
  }
}
