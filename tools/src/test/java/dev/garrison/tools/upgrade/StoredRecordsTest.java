package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.contents;
import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.privacy.SampledGaussian;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.FaultTotals;
import dev.garrison.runner.Main;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.tools.data.Data;
import dev.garrison.tools.predict.Predict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What releases 0.4.0 to 0.7.0 were the first to store. */
@Tag("gate")
class StoredRecordsTest {
  /** Another processor may give other last bits; a step moves each value by far more. */
  private static final double LAST_BITS = 1e-5;

  @TempDir private Path folder;

  private static void assertResumedLikeItsRelease(StoredFolder run) throws IOException {
    EvaluationLine then =
        Iterables.getLast(EvaluationFile.read(Path.of(run.original() + ".resumed")));
    RunOutcome now = RunOutcome.read(run.dir());
    assertEquals(then.step(), now.step());
    assertEquals(
        then.metrics().get(EvaluationLine.LOSS), now.scores().get(EvaluationLine.LOSS), LAST_BITS);
  }

  private static double[] predictions(Path file) throws IOException {
    return Files.readAllLines(file).stream().skip(1).mapToDouble(Double::parseDouble).toArray();
  }

  @ParameterizedTest
  @ValueSource(strings = {"recommended", "local-steps", "short", "random", "ensemble"})
  void aRunIsRepeatedAndResumesWithTheChoicesOfItsRelease(String name) throws IOException {
    StoredFolder run = StoredFolder.copy("0532cd6c/" + name, folder);
    // The result line has four decimals
    assertEquals(
        RunOutcome.read(run.dir()).scores().get(EvaluationLine.LOSS),
        run(0, Main.class, "--from", run.dir(), "--checkpoint-dir", "-").result("loss"),
        1e-4);
    assertEquals(contents(run.original()), contents(run.dir()));
    run.again(0);
    assertResumedLikeItsRelease(run);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0532cd6c/schema.json", "93f77dac/schema.json", "1f7925a8/schema.json"})
  void aSchemaOfFormat3To5IsReadWhole(String name) throws IOException {
    Path file = StoredFolder.copy(name, folder).dir();
    assertEquals(
        StoredFormat.marked(Files.readString(file), StoredFormat.SCHEMA.current()),
        SchemaAnnotations.read(file).toJson(Schema.read(file)));
  }

  @ParameterizedTest
  @CsvSource({
    "49a17966/short, true",
    "0532cd6c/short, false",
    "93f77dac/short, false",
    "1f7925a8/short, false"
  })
  void aShortFormPredictsAndResumesWithItsSplit(String name, boolean byCodes) throws IOException {
    StoredFolder run = StoredFolder.copy(name, folder);
    Path output = folder.resolve("predicted.csv");
    run(
        0,
        Predict.class,
        run.dir(),
        "--input",
        "src/test/resources/releases/shards/0.csv",
        "--output",
        output);
    assertArrayEquals(
        predictions(Path.of(run.original() + ".predicted")), predictions(output), LAST_BITS);
    assertEquals(contents(run.original()), contents(run.dir()));
    assertEquals(byCodes, run.again(0).out().contains(",split-by:lot"));
    assertResumedLikeItsRelease(run);
  }

  @Test
  void writingASchemaWithMarksAgainKeepsItsFile() throws IOException {
    StoredFolder schema = StoredFolder.copy("49a17966/schema.json", folder);
    Object[] words =
        schema.words().stream().map(word -> word.replace(",revision:3", ",split:random")).toArray();
    StoredFolder.run(0, Data.class, words);
    assertEquals(Files.readString(schema.original()), Files.readString(schema.dir()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"49a17966/sharded", "0532cd6c/sharded"})
  @Tag("process") // Only the environment moves the shards' cache
  void aRunOnAManifestResumes(String name) throws Exception {
    StoredFolder run = StoredFolder.copy(name, folder);
    ProcessBuilder program = OwnJvm.brief(Main.class, run.words().toArray(String[]::new));
    program.environment().put("GARRISON_SHARD_CACHE", folder.resolve("cache").toString());
    Outcome outcome = Outcome.of(program);
    assertEquals(0, outcome.status(), outcome.err());
    assertResumedLikeItsRelease(run);
  }

  @Test
  void totalsCountTheStepsThatARunLost() throws IOException {
    StoredFolder run = StoredFolder.copy("49a17966/rewound", folder);
    // Its rows alone have four missing and two malformed proposals
    assertEquals(
        new FaultTotals(0, 5, 3), FaultTotals.read(run.dir().resolve("metrics.csv"), row -> {}));
    run.again(0);
    assertResumedLikeItsRelease(run);
  }

  @Test
  void aLedgerKeepsItsUnitAndWhatItHasSpent() throws IOException {
    Files.copy(
        Path.of("../python/tests/releases/49a17966/privacy.json"),
        folder.resolve(PrivacyLedger.FILE_NAME));
    try (PrivacyLedger ledger = PrivacyLedger.open(folder)) {
      assertTrue(ledger.charge(new SampledGaussian(0.05, 1.75), 50));
    }
    assertEquals(
        PrivacyBudget.parse("epsilon:3,delta:1e-5,rows:600,unit:patient"),
        PrivacyLedger.read(folder).budget());
    assertEquals(150, PrivacyLedger.read(folder).gradients());
  }
}
