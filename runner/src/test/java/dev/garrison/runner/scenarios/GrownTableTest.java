package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts from a model's weights on its table with further rows. */
class GrownTableTest {
  @TempDir private Path folder;

  private String train(int rows, String lastRow, String options) throws IOException {
    StringBuilder text = new StringBuilder("x,plan,y\n");
    for (int k = 0; k < rows; k++) {
      text.append(k * 37 % 211 + ".5," + (k % 3 == 0 ? "a," : "b,") + (k * k % 7 < 2) + "\n");
    }
    Path table = Files.writeString(folder.resolve(rows + ".csv"), text + lastRow);
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--dataset csv,label:y,file:%s --model jvm-logistic --nb-workers 1 --aggregator average --max-step 1 %s"
                    .formatted(table, options)));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.err();
  }

  @Test
  void aSlightlyMovedMeanGetsNoWarningButANewCategoryDoes() throws IOException {
    Path first = folder.resolve("first");
    train(200, "", "--checkpoint-dir " + first);
    String continued = "--checkpoint-dir - --init-from " + first;

    String grown = train(205, "", continued);
    assertTrue(grown.contains("info: the model keeps its schema"), grown);
    assertFalse(grown.contains("is scaled by"), grown);

    String widened = train(206, "1.25,c,true\n2.25,c,true\n3.25,c,false\n", continued);
    assertTrue(widened.contains("warn: the model keeps its schema"), widened);
  }
}
