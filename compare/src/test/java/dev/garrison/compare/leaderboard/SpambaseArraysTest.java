package dev.garrison.compare.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpambaseArraysTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r"})
  void lineEndsChangeNeitherTheSplitNorTheValues(String end) throws IOException {
    assertEquals(checksumsOfArrays("\n"), checksumsOfArrays(end));
  }

  private Map<String, Long> checksumsOfArrays(String end) throws IOException {
    List<String> rows = IntStream.range(0, 60).mapToObj(row -> row + ",0.5," + row % 2).toList();
    Path table = Files.writeString(folder.resolve("spambase.data"), String.join(end, rows) + end);
    try (ZipFile arrays = new ZipFile(SpambaseArrays.write(table, folder).toFile())) {
      assertEquals(4, arrays.size());
      return arrays.stream().collect(Collectors.toMap(ZipEntry::getName, ZipEntry::getCrc));
    }
  }
}
