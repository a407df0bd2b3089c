package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.Main;
import dev.garrison.testing.Outcome;
import dev.garrison.tools.data.Data;
import dev.garrison.tools.evaluate.Evaluate;
import dev.garrison.tools.replay.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs of 0.4.0 rely on {@code --init-from} to rescale, and those of 0.5.0 on the encoding. */
@Tag("gate")
class RescaledColumnsTest {
  private static final String TABLE = "csv,file:@new.csv,label:late";
  private static final String START = "--init-from @old --max-step 1 --checkpoint-dir ";

  @TempDir private Path folder;

  /** The price and the depot decide the class. The first row's depot becomes the first input. */
  private void write(int first, int factor) throws IOException {
    StringBuilder text = new StringBuilder("price,days,depot,late\n");
    for (int k = first; k < first + 120; k++) {
      int price = 30 + 20 * (k % 3) + k % 5;
      boolean east = k % 2 == 0;
      text.append(
          "%s,%s,%s,%s\n"
              .formatted(
                  price * factor, k % 7 + first, east ? "east" : "west", price > (east ? 40 : 60)));
    }
    Files.writeString(folder.resolve("new.csv"), text);
    Files.write(folder.resolve("test.csv"), text.toString().lines().limit(13).toList());
  }

  private Outcome call(Class<?> program, String command) {
    return run(
        0,
        program,
        Splitter.on(' ')
            .splitToStream(command)
            .map(word -> word.replace("@", folder + "/"))
            .toArray());
  }

  private Outcome train(String data, String options) {
    return call(
        Main.class,
        "--dataset %s,test-file:@test.csv --model jvm-logistic --aggregator average --nb-workers 1 --lr 0.3 %s"
            .formatted(data, options));
  }

  private void trainAndChangeUnit(int first) throws IOException {
    write(0, 1);
    train(TABLE, "--max-step 100 --checkpoint-dir @old");
    write(first, 160);
  }

  private List<Column> columns(String run) {
    return ((TableInputs) Schema.read(folder.resolve(run + "/schema.json")).inputs()).columns();
  }

  @ParameterizedTest
  @ValueSource(strings = {TABLE, "shards,file:@new.json"})
  void onlyAColumnInAnotherUnitIsRescaledAndTheRunKeepsThat(String data) throws IOException {
    trainAndChangeUnit(1);
    call(Data.class, TABLE + " --write-manifest @new.json");
    Outcome started = train(data, START + "@run");
    assertEquals(1, started.result("top1-X-acc"));
    assertTrue(started.err().contains("are rescaled: price\n"), started.err());
    assertTrue(started.err().contains("if the units are the same, add schema:"), started.err());
    assertEquals(columns("old").subList(1, 3), columns("run").subList(1, 3));
    assertFalse(Files.readString(folder.resolve("run/run.json")).contains("garrison-schema-"));

    Files.move(folder.resolve("run"), folder.resolve("moved"));
    call(Replay.class, "@moved --verify ..");
    call(Evaluate.class, "--model-dir @moved");
    assertEquals(
        started.result("loss"),
        call(Main.class, "--from @moved --checkpoint-dir -").result("loss"));
    assertEquals(2, train(data, START + "@moved").result("step"));
    call(Replay.class, "@moved --verify ..");
  }

  @Test
  void aGivenSchemaAndAPrivateRunKeepTheModelsScale() throws IOException {
    trainAndChangeUnit(0);
    train(TABLE + ",schema:@old/schema.json", START + "@given");
    assertEquals(columns("old"), columns("given"));
    String warnings = train(TABLE, START + "@private --privacy rate:0.1,noise:1").err();
    assertTrue(warnings.contains("not rescaled under --privacy: price"), warnings);
    assertEquals(columns("old"), columns("private"));
  }
}
