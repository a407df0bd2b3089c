package dev.garrison.tools.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.shards.Manifest;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class NewDataTest {
  @TempDir Path folder;

  /** The depot decides the class, and the first row's depot becomes the first input. */
  private void writeDay(int first, String last) throws IOException {
    Files.writeString(
        folder.resolve("day.csv"),
        IntStream.range(first, first + 60)
            .mapToObj(k -> (k % 7 + 3 * first) + (k % 2 == 0 ? ",east,yes\n" : ",west,no\n"))
            .collect(Collectors.joining("", "km,depot,late\n", last)));
    Files.deleteIfExists(folder.resolve("m.json"));
    assertEquals(
        0,
        Outcome.of(() -> Data.run(words("csv,file:@day.csv,label:late --write-manifest @m.json")))
            .status());
  }

  private String[] words(String command) {
    return Splitter.on(' ')
        .splitToStream(command)
        .map(word -> word.replace("@", folder + "/"))
        .toArray(String[]::new);
  }

  private Outcome train(int status, String data, String options) {
    Outcome run =
        Outcome.of(() ->
            Main.run(
                new StopSignal(),
                words(
                    "--dataset "
                        + data
                        + ",test-file:@test.csv --model jvm-logistic --aggregator average --class-weights balanced --nb-workers 1 --lr 0.1 --summary-delta -1 --summary-period -1 "
                        + options)));
    assertEquals(status, run.status(), run.err());
    return run;
  }

  @ParameterizedTest
  @ValueSource(strings = {"shards,file:@m.json", "csv,file:@day.csv,label:late"})
  void aModelKeepsItsSchemaOrIsRefused(String data) throws IOException {
    String resume = "--checkpoint-dir @run --max-step 1";
    String changed = resume + " --resume-with-changes";
    String start = "--init-from @run --checkpoint-dir - --max-step 1";
    Files.writeString(folder.resolve("test.csv"), "km,depot,late\n3,east,yes\n3,west,no\n");
    writeDay(0, "");
    train(0, data, "--checkpoint-dir @run --max-step 50");
    Schema stored = Schema.read(folder.resolve("run/schema.json"));

    writeDay(1, "4,north,no\n");
    String refusal = train(2, data, resume).err();
    assertTrue(
        refusal.matches("(?s).*now include north.*km is scaled.*61 training.*class 0 has 31.*"),
        refusal);
    for (String options : List.of(start, changed, resume)) {
      assertEquals(1, train(0, data, options).result("top1-X-acc"));
    }

    writeDay(1, "");
    Files.writeString(
        folder.resolve("own.json"), Manifest.read(folder.resolve("m.json")).schemaJson());
    for (String options : List.of(start, changed)) {
      refusal = train(2, data + ",schema:@own.json", options).err();
      assertTrue(refusal.matches("(?s).*another order.*km is scaled.*run/schema.json.*"), refusal);
    }
    writeDay(2, "");
    Files.writeString(
        folder.resolve("own.json"), Manifest.read(folder.resolve("m.json")).schemaJson());
    assertTrue(train(0, data + ",schema:@own.json", start).err().contains("km is scaled"));
    assertTrue(train(2, data + ",schema:@own.json", changed).err().contains("km is scaled"));

    writeDay(0, "4,east,maybe\n");
    assertTrue(train(2, data, changed).err().contains("the classes now include maybe"));
    assertEquals(stored, Schema.read(folder.resolve("run/schema.json")));
  }
}
