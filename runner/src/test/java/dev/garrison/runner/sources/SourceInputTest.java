package dev.garrison.runner.sources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.scenarios.Runs;
import dev.garrison.runner.stored.FallbackFile;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Twelve honest shops differ in size, and the three smallest have no rush in the season. */
@Tag("gate")
class SourceInputTest {
  @TempDir private static Path folder;
  private static Outcome first;

  @BeforeAll
  static void trainBySource() throws IOException {
    Random random = new Random(1);
    List<String> lines = new ArrayList<>(List.of("shop,season,y"));
    for (int row = 0; row < 1200; row++) {
      int shop = row % 12;
      double season = random.nextDouble();
      double usual = shop < 3 ? 300 + 20 * shop : 500 + 100 * shop + 200 * season;
      lines.add("s" + shop + "," + season + "," + usual * (1 + 0.02 * random.nextGaussian()));
    }
    Files.write(folder.resolve("t.csv"), lines);
    first = train("--source shop --checkpoint-dir " + folder.resolve("run"));
  }

  private static Outcome train(String options) {
    String length =
        options.contains("--checkpoint-dir") ? "--until-step" : "--checkpoint-dir - --max-step";
    String command =
        "%s --label y %s --model linear-regression --no-progress %s 300"
            .formatted(folder.resolve("t.csv"), options, length);
    Outcome outcome = Runs.run(command.split(" +"));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static void assertHas(String text, String part) {
    assertTrue(text.contains(part), () -> part + " in " + text);
  }

  private static SourceReport report(String run) throws IOException {
    return RunOutcome.read(folder.resolve(run)).sources().orElseThrow();
  }

  @Test
  void theModelIsAsGoodAsWithoutTheOptionAndNobodyIsAccused() throws IOException {
    // The two runs have other test rows
    assertEquals(train("").result("r2"), first.result("r2"), 0.02, first.out());
    assertHas(first.out(), "with the source shop as an input, since it is clearly better");
    assertHas(first.out(), "not known to tolerate any bad source");
    assertHas(first.out(), "a model that knows their source predicts them");
    assertEquals(List.of(), report("run").suspects());
    assertEquals(0, report("run").tolerated());
  }

  @Test
  void aDefendedRunHasTheSameFindingsAndIsWarnedByItsControl() throws IOException {
    Outcome defended = train("--source shop --f 2 --checkpoint-dir " + folder.resolve("defended"));
    assertHas(defended.err(), "plain pooled training scores clearly better");
    assertHas(defended.err(), "give --partition unsuspected and category:shop");
    assertEquals(agreements("run"), agreements("defended"));

    Outcome advised = train("category:shop --source shop --partition unsuspected");
    assertEquals(first.result("r2"), advised.result("r2"), 0.02, advised.out());
  }

  private static Map<String, Double> agreements(String run) throws IOException {
    return report(run).ranking().stream()
        .collect(Collectors.toMap(SourceReport.Entry::name, SourceReport.Entry::agreement));
  }

  @Test
  void rowsWithoutAKnownSourceGetTheModelThatTheyGotBefore() throws IOException {
    Path blindRun = folder.resolve("blind");
    train("drop:shop --source shop --checkpoint-dir " + blindRun);
    try (TrainedModel model = TrainedModel.load(folder.resolve("run"));
        TrainedModel blind = TrainedModel.load(blindRun)) {
      double usual = blind.predict(Map.of("season", 0.5)).value();
      assertEquals(usual, model.predict(Map.of("season", 0.5)).value());
      assertEquals(usual, model.predict(Map.of("shop", "new", "season", 0.5)).value());
      assertEquals(usual, model.predict(0.5f).value());
      double known = model.predict(Map.of("shop", "s11", "season", 0.5)).value();
      // Its sales have a noise of 34
      assertEquals(1700, known, 34);

      assertEquals(List.of(usual), predict(model, "season\n0.5\n"));
      assertEquals(
          List.of(known, usual, usual), predict(model, "shop,season\ns11,0.5\nnew,0.5\n,0.5\n"));
    }
  }

  private static List<Double> predict(TrainedModel model, String table) throws IOException {
    List<Double> values = new ArrayList<>();
    Path file = Files.writeString(Files.createTempFile(folder, "new", ".csv"), table);
    model.predict(file, answer -> values.add(answer.value()));
    return values;
  }

  @Test
  void aTestFileWithoutTheColumnKeepsItFromTheInputs() throws IOException {
    Path test = Files.writeString(folder.resolve("test.csv"), "season,y\n0.5,1000\n0.1,900\n");
    assertFalse(train("test-file:" + test + " --source shop").out().contains("category:shop"));
  }

  @Test
  void theRunResumesAndRepeatsAndItsFormatsAreNew() throws IOException {
    Path run = folder.resolve("run");
    assertEquals(first.result("r2"), train("--source shop --checkpoint-dir " + run).result("r2"));
    Path again = folder.resolve("again");
    Outcome repeated = Runs.run("--from", run.toString(), "--checkpoint-dir", again.toString());
    assertEquals(first.result("r2"), repeated.result("r2"), repeated.err());

    assertEquals(2, format(again.resolve(FallbackFile.PATH)));
  }

  private static int format(Path file) throws IOException {
    return JsonParser.parseString(Files.readString(file))
        .getAsJsonObject()
        .get("format")
        .getAsInt();
  }

  @Test
  void aRuleBesideFromGetsTheDefendedRunWithoutTheSource() {
    String from = folder.resolve("run").toString();
    Request request =
        Request.parse(
            "--from", from, "--aggregator", "median", "--checkpoint-dir", folder + "/median");
    RunConfig config = ((Request.Run) request.action()).config();
    assertFalse(config.experiment().args().containsKey("category"));
    assertEquals(12, config.population().workers());
  }
}
