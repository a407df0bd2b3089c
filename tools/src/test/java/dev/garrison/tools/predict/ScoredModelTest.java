package dev.garrison.tools.predict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No reader answers with another model than the one that the run scored. */
@Tag("gate")
class ScoredModelTest {
  @TempDir private Path folder;
  private Path table;
  private Path run;

  @BeforeEach
  void writeTable() throws IOException {
    List<String> rows = new ArrayList<>(List.of("x,y,v"));
    for (int i = 0; i < 60; i++) {
      rows.add("%d.5,%s,%d.5".formatted(i % 23, i % 23 > 9 ? "yes" : "no", i % 23 * 3 + i % 4));
    }
    table = Files.write(folder.resolve("table.csv"), rows);
    run = folder.resolve("run");
  }

  private Outcome train(String data, String options) {
    String line =
        "--dataset csv,file:%s,%s --nb-workers 1 --aggregator average --checkpoint-dir %s %s"
            .formatted(table, data, run, options);
    return Outcome.of(() -> Main.run(new StopSignal(), line.split(" ", -1)));
  }

  private Outcome classify(String options) {
    return train("label:y,drop:v", "--model jvm-logistic --lr 0.1 " + options);
  }

  private Outcome resume() {
    return Outcome.of(() -> Main.run(new StopSignal(), run.toString()));
  }

  private Outcome predict() {
    return Outcome.of(() -> Predict.run(run.toString(), "--input", table.toString()));
  }

  private static void assertRefused(String cause, Outcome outcome) {
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(cause), outcome.err());
  }

  private void deleteCheckpoint(int step) throws IOException {
    Files.delete(run.resolve("model.ckpt-%d.index".formatted(step)));
    Files.delete(run.resolve("model.ckpt-%d.data-00000-of-00001".formatted(step)));
  }

  @Test
  void aLostCheckpointIsRefusedUntilAResumeMakesItAgain() throws IOException {
    classify("--max-step 4");
    String intact = predict().out();
    Files.write(run.resolve("model.ckpt-4.index"), new byte[0]);
    assertRefused("model.ckpt-4, is damaged", resume());
    deleteCheckpoint(4);
    Files.delete(run.resolve("checkpoint"));
    assertRefused("model.ckpt-4, is missing", predict());

    assertEquals(0, resume().status());

    assertEquals(intact, predict().out());
  }

  @Test
  void anUnfinishedRunAnswersWithAWarningOnceItHasSavedAStep() throws IOException {
    classify("--max-step 4");
    String intact = predict().out();
    JsonObject description =
        JsonParser.parseString(Files.readString(run.resolve("run.json"))).getAsJsonObject();
    description.keySet().removeAll(List.of("ended", "last-step"));
    Files.writeString(run.resolve("run.json"), description.toString());
    Outcome unfinished = predict();
    assertEquals(intact, unfinished.out());
    assertTrue(unfinished.err().contains("the run is unfinished"), unfinished.err());

    deleteCheckpoint(4);
    assertRefused("model.ckpt-4, is missing", predict());
    Files.writeString(run.resolve("checkpoint"), "model_checkpoint_path: \"model.ckpt-0\"\n");
    assertRefused("has saved only its initial model", predict());
  }

  @Test
  void aDivergedRunHasNoModel() {
    Outcome trained = train("label:v,drop:y", "--model mlp,hidden:4 --lr 1e30 --max-step 20");
    assertEquals(3, trained.status(), trained.err());
    assertRefused("the run diverged", predict());
  }

  @Test
  void aRunWithoutDigestsOpensButItsClassesAreCompared() throws IOException {
    classify("--max-step 4");
    String intact = predict().out();
    Files.deleteIfExists(run.resolve("digests.json"));
    assertEquals(intact, predict().out());

    Path schema = run.resolve("schema.json");
    Files.writeString(schema, Files.readString(schema).replace("\"yes\"", "\"yds\""));
    assertRefused("name different classes", predict());
  }

  @Test
  void aFinishedRunTakesNoEarlierOutputForItsOwn() throws IOException {
    Path predictions = folder.resolve("predictions.csv");
    String export = " --export-dir " + folder.resolve("export");
    classify("--until-step 2 --predictions " + predictions + export);
    String earlier = Files.readString(predictions);
    assertEquals(0, classify("--until-step 2" + export).status());
    classify("--until-step 4");

    assertRefused("does not hold this run's model", classify("--until-step 4" + export));
    assertEquals(0, classify("--until-step 4 --predictions " + predictions).status());
    assertNotEquals(earlier, Files.readString(predictions));
  }
}
