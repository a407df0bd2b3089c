package dev.garrison.experiments.internal.folders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.experiments.internal.PartFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitLogsTest {
  @TempDir Path folder;
  private final List<String> warnings = new ArrayList<>();

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text.replace('\'', '"'));
  }

  private List<String> current(String name) throws IOException {
    return PartFiles.of(folder.resolve(name), warnings::add).stream().map(LogFiles::name).toList();
  }

  private void assertRefused(String part, String name) {
    String message = assertThrows(UserException.class, () -> current(name)).getMessage();
    assertTrue(message.contains(part), message);
  }

  @ParameterizedTest
  @CsvSource({
    "_delta_log/_last_checkpoint,''",
    ".hoodie/hoodie.properties,''",
    "metadata/v1.metadata.json,data/"
  })
  void aVersionedTableIsRefusedByEveryWayIn(String log, String data) throws IOException {
    write("lake/t/" + log, "");
    write("lake/t/" + data + "year=2024/month=1/part-0.parquet", "");
    Files.createSymbolicLink(
        folder.resolve("link"), folder.resolve("lake/t/" + data + "year=2024"));
    for (String name :
        List.of(
            "lake",
            "lake/t",
            "lake/t/" + data + "year=2024",
            "lake/t/" + data + "year=2024/month=1",
            "link")) {
      assertRefused("whose files include deleted rows", name);
    }
    assertEquals(
        List.of("part-0.parquet"), current("lake/t/" + data + "year=2024/month=1/part-0.parquet"));
    assertTrue(warnings.toString().contains("may hold deleted rows"), warnings::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "1|{'add': {'path': 'y=1/b%20c.parquet', 'deletionVector': null}}|true",
        "2|{'add': {'path': 'y=1/b%20c.parquet'}}|false",
        "1|{'add': {'path': 'y=1/b%20c.parquet', 'deletionVector': {}}}|false",
        "1|{'add': {'path': 'y=1/b%20c.parquet'}} {'remove': {'path': 'y=1/a.parquet'}}|false",
        "1|{'commitInfo': {}}|false"
      })
  void aDeltaPartitionIsReadOnlyIfTheWholeLogVouchesForEachFile(
      int version, String commit, boolean read) throws IOException {
    write("y=1/a.parquet", "");
    write("y=1/b c.parquet", "");
    write("_delta_log/%020d.json".formatted(0), "{'add': {'path': 'y=1/a.parquet'}}\n");
    write("_delta_log/%020d.json".formatted(version), commit);
    if (read) {
      assertEquals(List.of("a.parquet", "b c.parquet"), current("y=1"));
    } else {
      assertRefused("is part of the Delta Lake", "y=1");
    }
  }

  @Test
  void onlyCommittedFilesOfDatabricksAreRead() throws IOException {
    for (int job = 1; job <= 4; job++) {
      write("y=1/part-0-tid-%d-c000.parquet".formatted(job), "");
    }
    write("y=1/_started_1", "");
    write("y=1/_committed_2", "{'added': ['part-0-tid-2-c000.parquet'], 'removed': []}");
    write(
        "y=1/_committed_3",
        "{'added': ['part-0-tid-3-c000.parquet'], 'removed': ['part-0-tid-2-c000.parquet']}");
    // The markers of the fourth job have been cleaned up
    for (String name : List.of("", "y=1")) {
      assertEquals(
          List.of("part-0-tid-3-c000.parquet", "part-0-tid-4-c000.parquet"), current(name));
    }
    assertTrue(
        warnings.get(0).startsWith("leaves out 2 of its 4 files, like y=1/part-0-tid-1-"),
        warnings::toString);
    write("y=1/_committed_3", "{'added': [");
    assertRefused("_committed_3 is damaged", "");
  }

  @Test
  void onlyTheFilesInAStreamsLogAreRead() throws IOException {
    for (String name : List.of("a", "b", "c")) {
      write("y=1/" + name + ".parquet", "");
    }
    String entry = "v1\n{'path': 'hdfs://elsewhere/y=1/%s.parquet', 'action': 'add'}";
    write("_spark_metadata/8", entry.formatted("b"));
    write("_spark_metadata/9.compact", entry.formatted("a"));
    write("_spark_metadata/10", entry.formatted("c"));
    for (String name : List.of("", "y=1")) {
      assertEquals(List.of("a.parquet", "c.parquet"), current(name));
    }
  }
}
