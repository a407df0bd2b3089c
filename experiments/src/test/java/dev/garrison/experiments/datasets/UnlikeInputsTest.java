package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.LoggedWarnings;
import dev.garrison.data.tables.Tables;
import dev.garrison.data.tables.TypedFiles;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.experiments.sites.SiteData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnlikeInputsTest {
  private static final ImmutableMap<String, ToDoubleFunction<Random>> SHAPES =
      ImmutableMap.of(
          "centred", Random::nextGaussian,
          "weight", random -> 75 + 15 * random.nextGaussian(),
          "waiting", Random::nextExponential,
          "income", random -> Math.exp(1.5 * random.nextGaussian()),
          "gain", random -> random.nextInt(12) == 0 ? 5000 * random.nextExponential() : 0,
          "flag", random -> random.nextInt(50) == 0 ? 1 : 0);

  @TempDir Path folder;

  private Path table(String shape, long seed, int rows, DoubleUnaryOperator change) {
    Random random = new Random(seed);
    return Tables.write(
        folder,
        "x,day,plan,y",
        rows,
        k ->
            String.format(
                    Locale.ROOT,
                    "%.9f,%s,%s,%d",
                    change.applyAsDouble(SHAPES.get(shape).applyAsDouble(random)),
                    LocalDate.ofEpochDay(19_000 + (rows == 600 ? k : 700)),
                    "p" + random.nextInt(3),
                    random.nextInt(2))
                .replace("-0.000000000", "0"));
  }

  private CsvTable trained(String shape, long seed) {
    return Tables.read(table(shape, seed, 600, value -> value), "calendar:true,decimal:point");
  }

  private Path stations(double factor) {
    Random random = new Random(1);
    return Tables.write(
        folder,
        "station,x,y",
        600,
        k ->
            "s%d,%s,%d"
                .formatted(
                    k % 12,
                    factor * ((k % 12 < 8 ? 6 : 600) + random.nextGaussian()),
                    random.nextInt(2)));
  }

  @Test
  void rowsLikeAllTrainingRowsAreNotBlamedForAVotedScaling() {
    CsvTable same = Tables.read(stations(1), "source:station,test-file:" + stations(1));
    assertFalse(same.notes().toString().contains("column x"), same.notes()::toString);
    SchemaAnnotations annotations = same.split().train().annotations();
    // A third of the rows lie at 600, and the others at 6
    assertEquals(204, annotations.moments().get("x").mean(), 1);
    assertEquals(
        annotations.moments(),
        SchemaAnnotations.parse(annotations.toJson(same.schema()), "schema").moments());
    Tables.assertSays(
        "column x: is far off",
        Tables.read(stations(1), "source:station,test-file:" + stations(100)).notes());
  }

  @ParameterizedTest
  @CsvSource({
    "centred,0.001,0,has shrunk",
    "centred,0.1,0,has shrunk",
    "centred,1,3,has shifted",
    "centred,5,0,has spread",
    "centred,0,0,is constant",
    "weight,2.2,0,has shifted",
    "weight,0.001,0,is far off",
    "weight,0,75,is constant",
    "income,0.001,0,has shrunk",
    "income,0.1,0,has shrunk",
    "gain,0.001,0,has shrunk",
    "gain,0,0,is constant",
    "flag,0,1,is constant"
  })
  @Tag("gate")
  void predictionsAndTestFilesNameTheColumn(
      String shape, double factor, double shift, String finding) {
    Path changed = table(shape, 2, 500, value -> factor * value + shift);
    Tables.assertSays(
        "column x: " + finding,
        TypedFiles.encode(TypedFiles.json(trained(shape, 1)), changed, "accept:x").notes());
    Tables.assertSays(
        changed.getFileName() + ": column x: " + finding,
        Tables.read(table(shape, 1, 600, value -> value), "decimal:point,test-file:" + changed)
            .notes());
  }

  @Test
  void aCategoryThatHasBecomeConstantIsNamed() {
    Path file = Tables.write(folder, "x,day,plan", 100, k -> k % 5 - 2 + ",2023-01-01,p1");
    Tables.assertSays(
        "column plan: is constant, with only \"p1\"",
        TypedFiles.encode(trained("centred", 1), file).notes());
  }

  @Test
  @Tag("gate")
  void laterRowsOfTheSameKindSeldomGetAWarning() {
    List<String> warnings = new ArrayList<>();
    for (String shape : SHAPES.keySet()) {
      for (long seed = 10; seed < 14; seed++) {
        CsvTable table = trained(shape, seed);
        for (int rows : List.of(1, 5, 20, 100, 400)) {
          TypedFiles.encode(table, table(shape, 1000 * seed + rows, rows, value -> value))
              .notes()
              .stream()
              .filter(note -> note.contains("special selection"))
              .forEach(warnings::add);
        }
      }
    }
    // Of 120 files
    assertTrue(warnings.size() <= 2, warnings::toString);
  }

  @Test
  void aSiteGoesOnWithAWarningUnlessItAcceptsTheColumn() throws IOException {
    Path schema =
        Files.writeString(folder.resolve("schema.json"), TypedFiles.json(trained("weight", 1)));
    PluginSpec data = PluginSpec.parse("csv,file:" + table("weight", 2, 200, value -> 2.2 * value));
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of());
        LoggedWarnings log = new LoggedWarnings()) {
      new SiteData(registry, data.set("accept", "x")).read(schema);
      assertFalse(log.lines().toString().contains("has shifted"));
      new SiteData(registry, data).read(schema);
      Tables.assertSays("column x: has shifted", log.lines());
    }
  }

  @Test
  void shardsUnderASchemaAreJudgedTogether() throws IOException {
    Path schema =
        Files.writeString(folder.resolve("schema.json"), TypedFiles.json(trained("weight", 1)));
    Path shards = Files.createDirectory(folder.resolve("shards"));
    Files.move(table("weight", 2, 200, value -> 75), shards.resolve("a.csv"));
    PluginSpec data = PluginSpec.parse("csv,file:" + shards + ",schema:" + schema);
    try (LoggedWarnings log = new LoggedWarnings()) {
      ManifestMaker.of(data);
      Tables.assertSays("column x: is constant", log.lines());
    }
    Files.move(table("weight", 3, 200, value -> value), shards.resolve("b.csv"));
    try (LoggedWarnings log = new LoggedWarnings()) {
      ManifestMaker.of(data);
      assertFalse(log.lines().toString().contains("column x"));
    }
  }
}
