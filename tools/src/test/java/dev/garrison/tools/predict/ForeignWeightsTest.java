package dev.garrison.tools.predict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two runs differ only in their weights, and one gets files of the other. */
class ForeignWeightsTest {
  @TempDir Path folder;
  private Path table;

  @BeforeEach
  void trainBoth() throws IOException {
    table =
        Files.write(
            folder.resolve("table.csv"),
            IntStream.range(-1, 60)
                .mapToObj(k -> k < 0 ? "x,y" : "%d.5,%s".formatted(k * 7 % 23, k * 7 % 23 > 9))
                .toList());
    assertEquals(0, train("own", "--until-step 4 --export-dir " + path("own-export")).status());
    assertEquals(
        0, train("other", "--seed 2 --until-step 4 --export-dir " + path("other-export")).status());
  }

  private Path path(String name) {
    return folder.resolve(name);
  }

  private Outcome train(String name, String options) {
    String line =
        "--dataset csv,file:%s,label:y --model jvm-logistic --lr 0.1 --nb-workers 1 --aggregator average --checkpoint-dir %s %s"
            .formatted(table, path(name), options);
    return Outcome.of(() -> Main.run(new StopSignal(), line.split(" ", -1)));
  }

  private Outcome predict(String name) {
    return Outcome.of(() -> Predict.run(path(name).toString(), "--input", table.toString()));
  }

  private void copyWeights(String from, String to) throws IOException {
    for (String ending : List.of(".index", ".data-00000-of-00001")) {
      Files.copy(path(from + ending), path(to + ending), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private static void assertRefused(String cause, Outcome outcome) {
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(cause), outcome.err());
  }

  @Test
  void anExportRefusesThemUntilItsDigestsAreDeleted() throws IOException {
    copyWeights("other-export/variables/variables", "own-export/variables/variables");
    assertRefused("variables.index: is damaged or was edited", predict("own-export"));

    Files.delete(path("own-export/digests.json"));
    assertEquals(predict("other").out(), predict("own-export").out());
  }

  @ParameterizedTest
  @CsvSource({"4,is damaged or was edited", "4-1,is no checkpoint of this run"})
  void aRunRefusesThemUnderAnyName(String step, String cause) throws IOException {
    copyWeights("other/model.ckpt-4", "own/model.ckpt-" + step);
    assertRefused(cause, predict("own"));
    assertRefused(cause, train("own", "--until-step 6"));
    assertRefused(cause, train("new", "--max-step 1 --init-from " + path("own")));
  }

  @Test
  void aRunWithoutDigestsGetsThemForItsEarlierCheckpointsToo() throws IOException {
    Files.delete(path("own/digests.json"));
    assertEquals(0, train("own", "--until-step 6").status());
    Files.write(path("own/model.ckpt-6.index"), new byte[0]);

    Outcome resumed = train("own", "--until-step 8");
    assertEquals(0, resumed.status(), resumed.err());
    assertTrue(resumed.err().contains("resuming from the checkpoint of step 4"), resumed.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"eval", "metrics.csv", "run.json"})
  void aResumeGivesAnEditedRecordNoNewDigest(String name) throws IOException {
    Path file = path("own/" + name);
    String digests = Files.readString(path("own/digests.json"));
    Files.writeString(file, Files.readString(file).replaceFirst("0\\.(\\d)", "1.$1"));

    assertRefused(name + ": is damaged or was edited", train("own", "--until-step 6"));
    assertEquals(digests, Files.readString(path("own/digests.json")));
  }
}
