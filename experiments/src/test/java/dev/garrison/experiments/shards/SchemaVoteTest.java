package dev.garrison.experiments.shards;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Joiner;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.inference.SummaryMerge;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.data.votes.Vote;
import dev.garrison.experiments.datasets.Pictures;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaVoteTest {
  private static final int FILES = 7;
  private static final int ROWS = 200;

  @TempDir Path folder;
  private final Vote vote = new Vote(OptionalInt.empty());
  private final List<Object[]> rows = new ArrayList<>();

  @BeforeEach
  void drawRows() {
    Random random = new Random(1);
    for (int k = 0; k < FILES * ROWS; k++) {
      rows.add(
          new Object[] {
            200 + 50 * random.nextGaussian(),
            "d" + random.nextInt(7),
            LocalDate.of(2025, 1, 1).plusDays(random.nextInt(7)),
            random.nextInt(3)
          });
    }
  }

  private PluginSpec write(String arguments) throws IOException {
    for (int k = 0; k < FILES; k++) {
      Files.write(
          file(k),
          Stream.concat(
                  Stream.of("km,depot,day,y"),
                  rows.subList(k * ROWS, (k + 1) * ROWS).stream().map(Joiner.on(',')::join))
              .toList());
    }
    return PluginSpec.parse("csv," + arguments).set("file", folder.toString());
  }

  private Path file(int k) {
    return folder.resolve(k + ".csv");
  }

  private void spoil(String how, int file) {
    for (int k = file * ROWS; k < (file + 1) * ROWS; k++) {
      Object[] row = rows.get(k);
      switch (how) {
        case "metres" -> row[0] = 1000 * (double) row[0];
        case "shrunk" -> row[0] = (double) row[0] / 1000;
        case "huge" -> row[0] = 1e30;
        case "one cell" -> row[0] = k % ROWS == 150 ? 999_999 : row[0];
        case "words" -> row[1] = "x" + k;
        case "dates" -> row[2] = LocalDate.EPOCH;
        case "labels" -> row[3] = k;
        case "fraction" -> row[3] = k % ROWS == 150 ? "0.5" : row[3];
        case "named labels" -> row[3] = "n" + k;
        default -> throw new IllegalArgumentException(how);
      }
    }
  }

  private Schema ofHosts(PluginSpec data, Vote among) {
    return Schema.parse(merged(data, among), "merge");
  }

  private String merged(PluginSpec data, Vote among) {
    Map<String, TableSummary> hosts = new LinkedHashMap<>();
    IntStream.range(0, FILES)
        .mapToObj(k -> file(k).toString())
        .forEach(name ->
            hosts.put(name, ManifestMaker.summary(data.set("file", name), OptionalInt.empty())));
    return SummaryMerge.ofShards(hosts, among).toJson();
  }

  private static Column.Numeric column(Schema schema, int k) {
    return (Column.Numeric) ((TableInputs) schema.inputs()).columns().get(k);
  }

  @Test
  void oneShardsDecimalCommaDoesNotBecomeTheSchemas() throws IOException {
    for (int k = 0; k < rows.size(); k++) {
      rows.get(k)[0] = k == 0 ? "\"7,4\"" : "7." + (300 + k % 97);
    }
    Schema schema = ManifestMaker.of(write("label:y"), vote).schema();
    assertEquals(Notation.Decimal.POINT, ((TableInputs) schema.inputs()).notation().decimal());
    // The cells lie from 7.3 to 7.4
    assertEquals(7.35, column(schema, 0).scaling().mean(), 0.05);
  }

  private static void assertAlike(Schema clean, Schema voted) {
    assertEquals(clean.shape(), voted.shape());
    for (int k : new int[] {0, 2}) {
      Scaling expected = column(clean, k).scaling();
      // The margins within which pooled moments stand
      assertEquals(expected.mean(), column(voted, k).fill(), expected.deviation());
      assertEquals(1, column(voted, k).scaling().deviation() / expected.deviation(), 0.5);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "metres",
        "shrunk",
        "huge",
        "one cell",
        "words",
        "dates",
        "labels",
        "fraction",
        "named labels"
      })
  @QuickCases({1, 5, 7})
  @Tag("gate")
  void twoBadFilesOfSevenAreOutvotedAndNamedInAFolderAndOnHosts(String how) throws IOException {
    Schema clean = ManifestMaker.of(write("label:y")).schema();
    spoil(how, 0);
    spoil(how, 4);
    PluginSpec data = write("label:y");
    Vote hosts = new Vote(OptionalInt.empty());
    Manifest manifest = ManifestMaker.of(data, vote);

    assertAlike(clean, manifest.schema());
    assertAlike(clean, ofHosts(data, hosts));
    assertEquals(Set.of(file(0), file(4)), vote.dissent().keySet());
    assertEquals(Set.of(file(0), file(4)), hosts.dissent().keySet());
    Manifest stored = Manifest.read(Files.writeString(folder.resolve("m.json"), manifest.toJson()));
    assertEquals(FILES, stored.assign(FILES).length);
    assertThrows(UserException.class, () -> stored.assign(FILES + 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aPlaceholderNeedsMoreThanFFilesInAFolderAndOnHosts(int writers) throws IOException {
    for (int k = 0; k < writers * ROWS; k += 20) {
      rows.get(k)[0] = k < ROWS ? "-9999" : "-9999.0";
    }
    PluginSpec data = write("label:y");
    Vote hosts = new Vote(OptionalInt.empty());
    Map<String, List<Double>> all = Map.of("km", List.of(-9999.0));
    Map<String, List<Double>> agreed = writers > 2 ? all : Map.of();
    Set<Path> named = writers > 2 ? Set.of() : Set.of(file(0), file(1));

    assertEquals(agreed, ManifestMaker.of(data, vote).annotations().treatment().placeholders());
    assertEquals(
        agreed, SchemaAnnotations.parse(merged(data, hosts), "merge").treatment().placeholders());
    assertEquals(named, vote.dissent().keySet());
    assertEquals(named, hosts.dissent().keySet());
    assertEquals(
        all, ManifestMaker.of(data, OptionalInt.of(0)).annotations().treatment().placeholders());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  @Tag("gate")
  void shardsThatAreSortedByAnyColumnKeepThePooledSchema(int by) throws IOException {
    rows.sort(
        by == 0
            ? Comparator.comparingDouble(row -> (double) row[0])
            : Comparator.comparing(row -> row[by].toString()));
    PluginSpec data = write("label:y");
    Manifest pooled = ManifestMaker.of(data, OptionalInt.of(0));

    assertEquals(pooled.toJson(), ManifestMaker.of(data, vote).toJson());
    assertAlike(pooled.schema(), ofHosts(data, vote));
    assertEquals(Map.of(), vote.dissent());
  }

  @Test
  void aCountThatIsSortedByItselfStaysARegression() throws IOException {
    for (int k = 0; k < rows.size(); k++) {
      rows.get(k)[3] = rows.size() / (k + 1);
    }
    Manifest manifest = ManifestMaker.of(write("label:y"));

    assertEquals(0, manifest.schema().shape().classes());
    assertEquals(rows.size(), manifest.rows());
  }

  @Test
  void aRegressionsLabelAndAnUnscaledFillAreVotedOnToo() throws IOException {
    spoil("metres", 3);

    // Three standard errors of one file
    assertEquals(
        50,
        ((Label.Value) ManifestMaker.of(write("label:km")).schema().label()).scaling().deviation(),
        8);
    assertEquals(
        200,
        column(ManifestMaker.of(write("label:y,scale:false,missing:mean")).schema(), 0).fill(),
        11);
  }

  @Test
  @Tag("gate")
  void moreThanAThirdAreNamedButOutvotedOnlyOnRequest() throws IOException {
    Schema clean = ManifestMaker.of(write("label:y")).schema();
    IntStream.range(0, 3).forEach(k -> spoil("metres", k));
    PluginSpec data = write("label:y");

    assertEquals(
        ManifestMaker.of(data, OptionalInt.of(0)).schema(), ManifestMaker.of(data, vote).schema());
    assertEquals(Set.of(file(0), file(1), file(2)), vote.dissent().keySet());
    assertAlike(clean, ManifestMaker.of(data, OptionalInt.of(3)).schema());
    assertThrows(UserException.class, () -> ManifestMaker.of(data, OptionalInt.of(4)));
  }

  @Test
  void aGivenSchemaStaysAndAllFilesThatAreFarOffItAreNamed() throws IOException {
    Path schema =
        Files.writeString(
            folder.resolve("s.json"), ManifestMaker.of(write("label:y")).schemaJson());
    IntStream.range(0, FILES).forEach(k -> spoil("dates", k));

    assertEquals(Schema.read(schema), ManifestMaker.of(write("schema:" + schema), vote).schema());
    assertEquals(FILES, vote.dissent().size());
  }

  @Test
  void oneFileOfImagesCannotMultiplyTheClasses() throws IOException {
    Pictures.writeImagenet(folder.resolve("train-0.tfrecord"), 2, 1);
    Pictures.writeImagenet(folder.resolve("train-1.tfrecord"), 2, 2);
    Path stray = Pictures.writeImagenet(folder.resolve("train-2.tfrecord"), 9, 1);
    Manifest manifest =
        ManifestMaker.of(PluginSpec.parse("imagenet,image-size:8,data-dir:" + folder), vote);

    assertEquals(2, manifest.schema().shape().classes());
    assertEquals(Set.of(stray), vote.leftOut());
  }
}
