package dev.garrison.data.folders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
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
  void aTableWithAnUnreadableLogIsRefusedAndItsPartsGetAWarning(String log, String data)
      throws IOException {
    write("lake/t/" + log, "");
    write("lake/t/" + data + "year=2024/month=1/part-0.parquet", "");
    Files.createSymbolicLink(
        folder.resolve("link"), folder.resolve("lake/t/" + data + "year=2024"));
    assertRefused("may hold deleted rows, since", "lake");
    assertRefused("may hold deleted rows, since", "lake/t");
    String year = "lake/t/" + data + "year=2024";
    for (String name : List.of(year, year + "/month=1", "link", year + "/month=1/part-0.parquet")) {
      warnings.clear();
      assertEquals(List.of("part-0.parquet"), current(name));
      assertTrue(warnings.toString().contains("may hold deleted rows"), warnings::toString);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "_delta_log/00000000000000000007.json|{'remove': {'path': 'y=1/g_0-1_5.parquet'}}|y=1",
        "metadata/v10.metadata.json|{'summary': {'deleted-data-files': '1'}}|data/y=1",
        ".hoodie/6.replacecommit|{'partitionToReplaceFileIds': {'y=1': ['g']}}|y=1",
        "y=1/g_0-1_6.parquet|rows|y=1",
        "y=1/.g_5.log.1_0-1|rows|y=1"
      })
  void aPartitionWithADeletionIsRefusedByEveryWayIn(String log, String text, String partition)
      throws IOException {
    write("t/" + log, text);
    write("t/" + partition + "/g_0-1_5.parquet", "");
    if (log.startsWith(partition)) {
      write("t/.hoodie/hoodie.properties", "");
    }
    Files.createSymbolicLink(folder.resolve("link"), folder.resolve("t/" + partition));
    for (String name : List.of("", "t", "t/" + partition, "link")) {
      assertRefused("whose files include deleted rows", name);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "1|{'add': {'path': 'y=1/b%20c.parquet', 'deletionVector': null}}|true",
        "2|{'add': {'path': 'y=1/b%20c.parquet'}}|true",
        "1|{'add': {'path': |true",
        "1|{'add': {'path': 'y=1/b%20c.parquet'}} {'remove': {'path': 'y=2/a.parquet'}}|true",
        "1|{'add': {'path': 'y=1/b%20c.parquet', 'deletionVector': {}}}|false",
        "1|{'add': {'path': 'y=1/b%20c.parquet'}} {'remove': {'path': 'y=1/a.parquet'}}|false",
        "1|{'commitInfo': {}}|false"
      })
  void aDeltaPartitionIsRefusedOnlyIfTheLogSpeaksAgainstAFile(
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
  void aWholeDeltaTableIsReadIfItsFilesAreItsRows() throws IOException {
    write("t/a.parquet", "");
    write("t/b.parquet", "");
    write("t/_delta_log/%020d.json".formatted(0), "{'add': {'path': 'a.parquet'}}");
    write("t/_delta_log/%020d.json".formatted(1), "{'add': {'path': 'b.parquet'}}");
    assertEquals(List.of("a.parquet", "b.parquet"), current("t"));
    assertEquals(List.of(), warnings);
    String latest = "t/_delta_log/%020d.json".formatted(2);
    write(latest, "{'add': {'path': 'c.parquet'}}");
    assertEquals(2, current("t").size());
    assertTrue(Iterables.getOnlyElement(warnings).contains("c.parquet"), warnings::toString);
    write(latest, "{'remove': {'path': 'a.parquet'}}");
    assertRefused("whose files include deleted rows", "t");
    write(latest, "{'metaData': {'schemaString': 'delta.columnMapping.physicalName'}}");
    assertRefused("column mapping", "t");
  }

  /** Makes the table whose checkpoint of version 3 was written by {@code delta/make.py}. */
  private void writeCheckpointed(String checkpoint) throws IOException {
    Path source = Path.of("src/test/resources/delta");
    for (String file : Files.readAllLines(source.resolve("files.txt"))) {
      write("t/" + file, "");
    }
    Path copy = folder.resolve("t/_delta_log/" + checkpoint);
    Files.createDirectories(copy.getParent());
    Files.copy(source.resolve("checkpoint.parquet"), copy);
  }

  @ParameterizedTest
  @CsvSource({
    "00000000000000000003.checkpoint.parquet",
    "00000000000000000003.checkpoint.0000000001.0000000001.parquet",
    "_sidecars/side.parquet"
  })
  void aCheckpointStandsForTheCommitsThatItReplaced(String checkpoint) throws IOException {
    writeCheckpointed(checkpoint);
    if (checkpoint.startsWith("_sidecars")) {
      write(
          "t/_delta_log/%020d.checkpoint.80a083e8-7026-4e79-81be-64bd76c43a11.json".formatted(3),
          "{'sidecar': {'path': 'side.parquet'}}");
    }
    write("t/kind=only%20added/later.parquet", "");
    write(
        "t/_delta_log/%020d.json".formatted(4),
        "{'add': {'path': 'kind=only%2520added/later.parquet'}}");
    List<String> names = current("t/kind=only%20added");
    assertEquals(4, names.size());
    assertEquals(List.of(), warnings);
    assertRefused("whose files include deleted rows", "t/kind=deleted");
    assertRefused("whose files include deleted rows", "t/kind=vector");

    Files.delete(folder.resolve("t/kind=only%20added/" + names.get(1)));
    assertEquals(3, current("t/kind=only%20added").size());
    assertTrue(warnings.toString().contains(names.get(1)), warnings::toString);
  }

  @Test
  void anIncompleteOrDamagedCheckpointGivesAWarning() throws IOException {
    writeCheckpointed("%020d.checkpoint.0000000001.0000000002.parquet".formatted(3));
    assertEquals(3, current("t/kind=only%20added").size());
    assertTrue(warnings.get(0).contains("may hold deleted rows"), warnings::toString);
    write("t/_delta_log/%020d.checkpoint.0000000002.0000000002.parquet".formatted(3), "damaged");
    assertEquals(3, current("t/kind=only%20added").size());
    assertTrue(warnings.get(1).contains("2.parquet cannot be read"), warnings::toString);
    assertRefused("whose files include deleted rows", "t/kind=deleted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "_delta_log/00000000000000000000.json|{'add': {'path': 'y=1/NAME'}}",
        "_spark_metadata/0|{'path': 'hdfs://host/old/run=5/y=1/NAME', 'action': 'add'}",
        "y=1/_committed_1|{'added': ['NAME'], 'removed': []}"
      })
  void aListedFileThatIsMissingIsNamed(String log, String entry) throws IOException {
    String first = entry.replace("NAME", "a.parquet");
    write("t/" + log, first + entry.replace("NAME", "b.parquet") + first.replace("y=1", "y=10"));
    for (String file : List.of("y=1/a.parquet", "y=1/b.parquet", "y=10/a.parquet")) {
      write("t/" + file, "");
    }
    assertEquals(3, current("").size());
    Files.delete(folder.resolve("t/y=1/b.parquet"));
    assertEquals(List.of("a.parquet"), current("t/y=10"));
    assertEquals(List.of(), warnings);
    assertEquals(List.of("a.parquet"), current("t/y=1"));
    assertEquals(2, current("").size());
    assertEquals(2, warnings.size());
    warnings.forEach(line -> assertTrue(line.matches("lacks 1 of .*b\\.parquet; .*"), line));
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
