package dev.garrison.data.folders;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonPrimitive;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Delta table is read only if its files and folders say what its log says. */
class DeltaLayoutTest {
  /** Written by {@code make_partitioned.py} there. The file x.parquet has the one column x. */
  private static final Path FIXTURES = Path.of("src/test/resources/delta");

  @TempDir Path folder;
  private final List<String> warnings = new ArrayList<>();
  private int version;

  private void copy(String fixture, String name) throws IOException {
    Path file = folder.resolve("t").resolve(name);
    Files.createDirectories(file.getParent());
    Files.copy(FIXTURES.resolve(fixture), file);
  }

  private void commit(String... actions) throws IOException {
    Path log = Files.createDirectories(folder.resolve("t/_delta_log"));
    Files.writeString(
        log.resolve("%020d.json".formatted(version++)),
        String.join("\n", actions).replace('\'', '"'));
  }

  /** Takes columns like {@code x:long}. */
  private static String schema(String columns) {
    String fields =
        Stream.of(columns.split(" ", -1))
            .map(column -> "{\"name\":\"%s\"}".formatted(column.replace(":", "\",\"type\":\"")))
            .collect(Collectors.joining(","));
    return "{'metaData': {'schemaString': %s}}"
        .formatted(new JsonPrimitive("{\"fields\":[" + fields + "]}"));
  }

  /** Writes a file, and returns the action that adds it. */
  private String add(String path, String values) throws IOException {
    copy("x.parquet", path);
    return "{'add': {'path': '%s', 'partitionValues': {%s}}}"
        .formatted(path.replace("%", "%25"), values);
  }

  private int count(String name) throws IOException {
    return PartFiles.of(folder.resolve(name), warnings::add).size();
  }

  private void assertRefused(String part, String name) {
    String message = assertThrows(UserException.class, () -> count(name)).getMessage();
    assertTrue(message.contains(part) && message.endsWith("export it as plain Parquet"), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "x:long|Qa/x.parquet|\"\"",
        "x:long gone:void|x.parquet|\"\"",
        "x:long|Qa/x.parquet|'x': '1'",
        "x:long p:string|p=a%2Fb%2520/x.parquet|'p': 'a/b%20'",
        "x:long p:string|p=__HIVE_DEFAULT_PARTITION__/x.parquet|'p': null",
        "x:long p:string|p=__HIVE_DEFAULT_PARTITION__/x.parquet|'p': ''",
        "x:long p:double|p=100/x.parquet|'p': '1.0E2'",
        "x:long p:timestamp|p=2024-01-02 03%3A04%3A00/x.parquet|'p': '2024-01-02T03:04:00.000000Z'"
      })
  void aTableWhoseFoldersAgreeWithItsLogIsRead(String columns, String path, String values)
      throws IOException {
    commit(schema(columns), add(path, values));

    assertEquals(1, count("t"));
    assertEquals(List.of(), warnings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "x:long p:string|Qa/x.parquet|'p': 'a'|only its log has the partition column p",
        "x:long p:string|p=b/x.parquet|'p': 'a'|its log gives p the value",
        "x:long p:string|p=1/x.parquet|'p': '01'|its log gives p the value",
        "x:long p:string|p=null/x.parquet|'p': null|its log gives p the value",
        "x:long|p=a/x.parquet|\"\"|its log has no partition column p",
        "x:long added:long|x.parquet|\"\"|its log has the column added",
        "z:long|x.parquet|\"\"|its log lacks the column x"
      })
  void anyOtherTableIsRefusedAlsoWithinAFolder(
      String columns, String path, String values, String reason) throws IOException {
    commit(schema("x:long"));
    commit(schema(columns), add(path, values));

    assertRefused(reason, "t");
    assertRefused(reason, "");
  }

  @Test
  void aNamesakeInAnotherFolderDoesNotPassForAFile() throws IOException {
    commit(schema("x:long"), add("a/x.parquet", ""), add("b/x.parquet", ""));
    assertEquals(2, count("t"));

    copy("x.parquet", "0/x.parquet");
    assertRefused("its log does not list 0/x.parquet", "t");

    Files.delete(folder.resolve("t/0/x.parquet"));
    Files.delete(folder.resolve("t/b/x.parquet"));
    assertRefused("it lacks b/x.parquet", "t");
  }

  @Test
  void theLatestProtocolMustBeKnownAndAPartitionGetsAWarning() throws IOException {
    commit(schema("x:long p:string"), add("p=a/x.parquet", "'p': 'a'"));
    commit("{'protocol': {'minReaderVersion': 4}}");
    assertRefused("needs reader version 4", "t");

    commit("{'protocol': {'minReaderVersion': 3, 'readerFeatures': ['catalogManaged']}}");
    assertRefused("needs the reader feature catalogManaged", "t");
    assertEquals(1, count("t/p=a"));
    assertTrue(warnings.toString().contains("catalogManaged"), warnings::toString);

    commit("{'protocol': {'minReaderVersion': 3, 'readerFeatures': ['deletionVectors']}}");
    assertEquals(1, count("t"));
  }

  @Test
  void aPartitionIsRefusedForWrongCellsAndWarnsOfOtherColumns() throws IOException {
    commit(
        schema("x:long p:string q:string added:long"),
        add("p=a/q=a/x.parquet", "'p': 'a', 'q': 'a'"),
        add("p=b/Qa/y.parquet", "'p': 'b', 'q': 'a'"));

    assertRefused("only its log has the partition column q", "t/p=b");
    assertEquals(1, count("t/p=a"));
    assertTrue(warnings.toString().contains("the column added"), warnings::toString);
  }

  private void writeCheckpointed(String checkpoint) throws IOException {
    copy(checkpoint, "_delta_log/%020d.checkpoint.parquet".formatted(0));
    copy("x.parquet", "plan=a%20b/year=2024/x.parquet");
    copy("x.parquet", "plan=__HIVE_DEFAULT_PARTITION__/year=2025/x.parquet");
  }

  @Test
  void aCheckpointGivesTheSchemaAndThePartitionValues() throws IOException {
    writeCheckpointed("partitioned.parquet");
    assertEquals(2, count("t"));
    assertEquals(List.of(), warnings);

    Files.move(folder.resolve("t/plan=a%20b"), folder.resolve("t/plan=c"));
    assertRefused("its log gives plan the value", "t");
  }

  @Test
  void aCheckpointGivesTheProtocol() throws IOException {
    writeCheckpointed("managed.parquet");

    assertRefused("needs the reader feature catalogManaged", "t");
  }
}
