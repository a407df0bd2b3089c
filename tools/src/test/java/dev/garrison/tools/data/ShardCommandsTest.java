package dev.garrison.tools.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.TrainedModel;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardCommandsTest {
  @TempDir Path folder;
  private Path manifest;

  private Outcome write(String arguments) {
    return Outcome.of(() ->
        Data.run(
            "csv,label:y,file:" + folder.resolve("d") + arguments,
            "--write-manifest",
            manifest.toString()));
  }

  @BeforeEach
  void writeShards() throws IOException {
    manifest = folder.resolve("m.json");
    Files.createDirectory(folder.resolve("d"));
    for (int k = 0; k < 4; k++) {
      Files.writeString(
          folder.resolve(k < 3 ? "d/" + k + ".csv" : "test.csv"), "x,y\n" + k + ",a\n9,b\n");
    }
    Outcome written = write("");
    assertEquals(0, written.status(), written.err());
  }

  @Test
  void aManifestIsNotReplacedByAnother() throws IOException {
    String before = Files.readString(manifest);

    assertEquals(0, write("").status());
    assertEquals(2, write(",scale:false").status());
    assertEquals(before, Files.readString(manifest));
  }

  @Test
  void aMistakeIsNamedWithItsShardAndLine() throws IOException {
    Files.writeString(folder.resolve("d/2.csv"), "x,y\n1,a\nmany,b\n");

    String error = write("").err();
    assertTrue(error.contains("2.csv: line 3: column x"), error);
  }

  @ParameterizedTest
  @Tag("gate")
  @ValueSource(strings = {"median", "caf", "median --pre-aggregators winsorize"})
  void unequalWorkersAreAdvisedWeightsOnlyIfTheDefenceTakesThem(String defence) {
    String options = "--nb-workers 2 --f 0 --aggregator " + defence;
    Outcome run = train(options);

    assertTrue(run.err().contains("workers have from 2 to 4 rows"), run.err());
    assertEquals(
        train(options + " --weights examples").status() == 0,
        run.err().contains("--weights examples"),
        run.err());
  }

  @ParameterizedTest
  @Tag("gate")
  @ValueSource(
      strings = {
        "--partition sorted",
        "--validation-share 0.1",
        "--early-stopping 50",
        "--assignment subset",
        "--audit 0.5",
        "--privacy rate:0.5,noise:2,clip:1,delta:1e-5",
        "--aggregator fltrust",
        "--trainer peer-to-peer",
        "--nb-workers 4"
      })
  void whatShardsCannotDoIsRefusedByName(String option) {
    Outcome run =
        train(
            option
                + (option.contains("workers") ? "" : " --nb-workers 3")
                + (option.matches("--(aggregator|trainer).*") ? "" : " --aggregator median"));

    assertEquals(2, run.status(), run.err());
    String name = option.substring(0, option.indexOf(' '));
    assertTrue(run.err().contains(name) && run.err().contains("shard"), run.err());
  }

  @Test
  void shardsTakeTheWholeRecommendedDefence() {
    Outcome run =
        train(
            "--nb-workers 3 --f 1 --pre-aggregators winsorize --aggregator caf --worker-momentum 0.9 --class-weights balanced --logit-offset");

    assertEquals(0, run.status(), run.err());
  }

  @Test
  void aHugeUnusualShardDoesNotDecideTheClassShares() throws IOException {
    for (int k = 0; k < 3; k++) {
      // The input says nothing, so the best model predicts the shares
      Files.writeString(
          folder.resolve("d/" + k + ".csv"),
          "x,y\n"
              + "0,a\n1,a\n".repeat(90 * (k + 1))
              + "0,b\n1,b\n".repeat(k < 2 ? 10 * (k + 1) : 2000));
    }
    Files.delete(manifest);
    assertEquals(0, write("").status());
    Path export = folder.resolve("export");
    Outcome run =
        train("--nb-workers 3 --f 1 --lr 0.001 --model jvm-logistic --export-dir " + export);

    assertEquals(0, run.status(), run.err());
    try (TrainedModel model = TrainedModel.load(export)) {
      // At the input's mean only the bias counts, which one small step hardly moves
      assertEquals(0.1, model.predict(0.5f).probabilities()[1], 0.01);
    }
  }

  private Outcome train(String options) {
    List<String> words =
        new ArrayList<>(Splitter.on(' ').splitToList(options + " --max-step 1 --checkpoint-dir -"));
    words.addAll(
        List.of(
            "--dataset", "shards,file:" + manifest + ",test-file:" + folder.resolve("test.csv")));
    return Outcome.of(() -> Main.run(new StopSignal(), words.toArray(String[]::new)));
  }
}
