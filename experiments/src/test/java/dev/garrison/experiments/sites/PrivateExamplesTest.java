package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.ImagenetFiles;
import dev.garrison.experiments.images.FolderOptions;
import dev.garrison.experiments.schema.Schema;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivateExamplesTest extends SiteTables {
  private static final String HEADER = "patient,age,sex,ill";
  private static final Optional<String> PATIENT = Optional.of("patient");

  private Path visits(int from) throws IOException {
    return table(
        "visits.csv", HEADER, 120 - from, k -> "P" + (from + k) / 4 + "," + patient(from + k));
  }

  private PrivateExamples read(Path file, Optional<String> unit, String... arguments)
      throws IOException {
    return PrivateExamples.read(data(file, arguments), unit, schema());
  }

  private static Set<Set<String>> groups(PrivateExamples examples) {
    List<String> rows = rows(examples.data().train());
    SplittableRandom random = new SplittableRandom(1);
    return IntStream.range(0, examples.units().count())
        .mapToObj(unit ->
            IntStream.range(0, 200)
                .mapToObj(k -> rows.get(examples.units().draw(unit, random)))
                .collect(Collectors.toSet()))
        .collect(Collectors.toSet());
  }

  @Test
  @Tag("gate")
  void aPatientIsOneUnitOnOneSideAndMovesNoOther() throws IOException {
    for (int from = 0; from < 40; from += 4) {
      Set<Set<String>> with = groups(read(visits(from), PATIENT));
      Set<Set<String>> without = groups(read(visits(from + 4), PATIENT));
      assertTrue(with.containsAll(without) && with.size() <= without.size() + 1);
      assertTrue(with.stream().allMatch(group -> group.size() == 4));
    }
  }

  @Test
  void aBudgetForRowsSamplesRowsAndFindsThePatients() throws IOException {
    PrivateExamples examples = read(visits(0), Optional.empty());
    assertEquals(120, examples.usableTrainingRows() + examples.usableTestRows());
    assertEquals(examples.data().train().size(), examples.units().count());
    assertEquals(Map.of("patient", 4), examples.repeatedKeys());
  }

  @Test
  void keysAreTrimmedAndMappedAndARowWithoutOneIsLeftOut() throws IOException {
    List<String> keys = List.of("7", "\" 7 \"", "7.0", "old", "", "NA", "8");
    Path file =
        table("keys.csv", "nr,age,sex,ill", keys.size(), k -> keys.get(k) + "," + patient(k));
    Path mapping = write("mapping.json", "{columns: {patient: {from: nr, values: {old: 7}}}}");
    assertEquals(
        List.of(1, 4),
        groups(read(file, PATIENT, "test-file:" + file, "mapping:" + mapping)).stream()
            .map(Set::size)
            .sorted()
            .toList());
    assertRefused("lacks the column \"patient\"", () -> read(file, PATIENT));
  }

  @Test
  @Tag("gate")
  void noSchemaLearnsFromARefusalWhetherAPatientIsThere() throws IOException {
    String age = "{name: age, kind: number, mean: 50, deviation: %s}";
    String ill = "{name: ill, kind: class, classes: [no, yes]}";
    for (List<String> probe :
        List.of(
            List.of(age.formatted(10), "{name: patient, kind: class, classes: [P0, nobody]}"),
            List.of("{name: patient, kind: category, categories: [P0, nobody]}", ill),
            List.of(age.formatted("1e-39"), ill))) {
      Path schema =
          write(
              "probe.json",
              "{format: 1, inputs: table, columns: [%s], label: %s}"
                  .formatted(probe.get(0), probe.get(1)));
      for (int from : new int[] {0, 4}) {
        assertEquals(
            read(visits(from), PATIENT).trainingRows(),
            PrivateExamples.read(data(visits(from)), PATIENT, schema).trainingRows());
      }
    }
  }

  @Test
  void noSchemaFindsAPatientByNamingItsColumnsAfterThatPatientsCells() throws IOException {
    Path schema =
        write(
            "probe.json",
            "{format: 1, inputs: table, columns: [{name: Ada, kind: category, categories: [a, b]}],"
                + " label: {name: yes, kind: class, classes: [no, yes]}}");
    for (String patient : List.of("", "Ada,north,yes\n")) {
      Path file = write("words.csv", "name,town,ill\nBo,south,no\n" + patient + "Cy,north,no\n");
      assertRefused(
          "lacks the columns",
          () -> PrivateExamples.read(data(file, "test-file:" + file), Optional.empty(), schema));
    }
  }

  @Test
  void oneRowDoesNotDecideWhetherThoseWithASpareSeparatorCount() throws IOException {
    String rows = "40,0,no\n".repeat(5) + "60,1,yes,\n".repeat(5);
    for (String header : List.of("age,sex,ill\n", "age,sex,ill,\n")) {
      for (String more : List.of("", "50,0,no,\n")) {
        Path file = write("spare.csv", header + rows + more + "1,1,no,,stray\n70,0\n");
        assertEquals(
            more.isEmpty() ? 10 : 11,
            read(file, Optional.empty(), "test-file:" + file).units().count());
      }
    }
  }

  @Test
  void aColumnInAnotherUnitStopsOnlyASiteWithItsOwnSchema() throws IOException {
    Path days = table("units.csv", "age,sex,ill", 40, k -> 365 * age(k) + ",0,no");
    String own = "schema:" + schema();
    assertRefused(
        "column age: is far off",
        () -> PrivateExamples.checkContents(data(days, own), Optional.empty()));
    assertTrue(read(days, Optional.empty()).units().count() > 0);
    assertTrue(read(days, Optional.empty(), own, "accept:age").units().count() > 0);
    // The schema's classes leave only this row usable, so it must not decide
    Path file =
        table("one.csv", "age,sex,ill", 40, k -> k == 0 ? "9999,0,no" : age(k) + ",0,other");
    assertEquals(1, read(file, Optional.empty(), "test-file:" + file).units().count());
  }

  @Test
  void anUnreadableRowIsNeverSampledAndSpoilsNoOther() throws IOException {
    Path file =
        write(
            "odd.csv",
            "age,sex,ill\n$40,0,no\n€41,0,no\n€42,1,yes\nold,0,no\n43,0,maybe\n1e300,0,no\n4,4\n");
    assertEquals(3, read(file, Optional.empty(), "test-file:" + file).units().count());
    write("odd.csv", "age,sex,ill\n43,0,maybe\n");
    assertEquals(0, read(file, Optional.empty(), "test-file:" + file).units().count());
    assertRefused(
        "no row that can be used",
        () -> read(file, Optional.empty(), "test-file:" + file, "schema:" + schema()));
  }

  @Test
  void arraysHaveNoUnitAndTheirUnreadableExamplesAreLeftOut() throws IOException {
    Path file = dir.resolve("arrays.npz");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String part : List.of("train", "test")) {
        array(zip, "x_" + part, 1, Float.NaN, 3, 4);
        array(zip, "y_" + part, 0, 1, 7, 1);
      }
    }
    Path schema = write("arrays.json", Schema.of(new DataShape(ImmutableList.of(1), 2)).toJson());
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      SiteData arrays = new SiteData(registry, PluginSpec.of("npz").set("file", file.toString()));
      assertEquals(
          Set.of(Set.of("[1.0]0.0"), Set.of("[4.0]1.0")),
          groups(PrivateExamples.read(arrays, Optional.empty(), schema)));
      assertRefused("npz has none", () -> PrivateExamples.checked(arrays, PATIENT));
    }
  }

  @Test
  void aDamagedImageAnUnknownClassAndAnEmptyFolderAreLeftOut() throws IOException {
    for (String folder : List.of("train/a", "train/b", "val/a", "val/b")) {
      ImageIO.write(
          new BufferedImage(40, 40, BufferedImage.TYPE_INT_RGB),
          "png",
          Files.createDirectories(dir.resolve(folder)).resolve("1.png").toFile());
    }
    Path schema =
        write(
            "images.json",
            ImagenetFiles.ofClasses(dir, ImmutableList.of("a", "b"), 32, FolderOptions.DEFAULTS)
                .test()
                .schema()
                .toJson());
    write("train/a/0.png", "damaged");
    Files.createDirectory(dir.resolve("train/empty"));
    Files.copy(
        dir.resolve("train/a/1.png"),
        Files.createDirectory(dir.resolve("train/rare")).resolve("1.png"));
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      PrivateExamples images =
          PrivateExamples.read(
              new SiteData(registry, PluginSpec.of("imagenet").set("data-dir", dir.toString())),
              Optional.empty(),
              schema);
      assertEquals(List.of(4, 2), List.of(images.trainingRows(), groups(images).size()));
    }
  }

  @Test
  void oneOddRowAmongOneHotLabelsDecidesNoRefusal() throws IOException {
    Path file = dir.resolve("arrays.npz");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String part : List.of("train", "test")) {
        array(zip, "x_" + part, 1, 2, 3);
        shaped(zip, "y_" + part, "3, 2", 1, 0, 0, 0, 0, 1);
      }
    }
    Path schema = write("arrays.json", Schema.of(new DataShape(ImmutableList.of(1), 2)).toJson());
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      SiteData arrays = new SiteData(registry, PluginSpec.of("npz").set("file", file.toString()));
      assertEquals(
          List.of("[1.0]0.0", "[3.0]1.0"),
          rows(PrivateExamples.read(arrays, Optional.empty(), schema).data().train()));
    }
  }

  @ParameterizedTest
  @CsvSource({"3, a one-hot row of the schema's 3 classes", "0, one target per example"})
  void labelsOfAnotherWidthAreRefused(int classes, String reason) throws IOException {
    Path file = dir.resolve("arrays.npz");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String part : List.of("train", "test")) {
        array(zip, "x_" + part, 1, 2);
        shaped(zip, "y_" + part, "2, 2", 1, 0, 0, 1);
      }
    }
    Path schema =
        write("arrays.json", Schema.of(new DataShape(ImmutableList.of(1), classes)).toJson());
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      SiteData arrays = new SiteData(registry, PluginSpec.of("npz").set("file", file.toString()));
      assertRefused(reason, () -> PrivateExamples.read(arrays, Optional.empty(), schema));
    }
  }

  private static void array(ZipOutputStream zip, String name, float... values) throws IOException {
    shaped(zip, name, values.length + ",", values);
  }

  private static void shaped(ZipOutputStream zip, String name, String shape, float... values)
      throws IOException {
    String header = "{'descr': '<f4', 'fortran_order': False, 'shape': (" + shape + "), }\n";
    zip.putNextEntry(new ZipEntry(name + ".npy"));
    zip.write(
        ("\223NUMPY\1\0" + (char) header.length() + "\0" + header)
            .getBytes(StandardCharsets.ISO_8859_1));
    ByteBuffer bytes =
        ByteBuffer.allocate(Float.BYTES * values.length).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asFloatBuffer().put(values);
    zip.write(bytes.array());
  }

  @Test
  void theUnitIsCheckedWithoutASchemaAndWithoutARefusal() throws IOException {
    SiteData keys = data(write("keys.csv", "patient,age\nNA,1\nna,1\np1,2\np1,3\nP1,4\np2,5\n6\n"));
    Map.of(
            PATIENT,
            "keys like \"p1\" and \"P1\"",
            Optional.of("patinet"),
            "correct unit: in the budget")
        .forEach((unit, part) -> {
          List<String> lines = PrivateExamples.unitWarnings(keys, unit);
          assertTrue(lines.size() == 1 && lines.get(0).contains(part), lines::toString);
        });
    assertEquals("up to 2 rows share one patient", Persons.in(keys).orElseThrow().evidence());
    assertEquals(List.of(), PrivateExamples.unitWarnings(data(visits(0)), PATIENT));
    assertEquals(List.of(), PrivateExamples.unitWarnings(data(write("empty.csv", "")), PATIENT));
  }

  @Test
  void anotherNotationIsRefusedWithItsRemedy() throws IOException {
    Path file = table("commas.csv", "age;sex;ill", 40, k -> 30 + k + ",3;0;no");
    String own = "schema:" + schema();
    assertRefused("give decimal:comma in --data", () -> read(file, Optional.empty(), own));
    assertTrue(read(file, Optional.empty(), own, "decimal:comma").hasUsableTests());
  }

  @Test
  void aColumnWithManySmallCellsDoesNotStopTheSite() throws IOException {
    for (int adults : new int[] {0, 1, 3, 10}) {
      Path file =
          table("infants.csv", "age,sex,ill", 40, k -> (k < adults ? 60 : 2 + k % 2) + ",0,no");
      assertTrue(read(file, Optional.empty()).units().count() > 0);
    }
  }
}
