package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples of a worker count alike, whether it computes its row or an adversary forges it. */
@Tag("gate")
class ColludersExamplesTest {
  private static final String RUN =
      "--model jvm-logistic --aggregator average --lr 0.5 --f 1 --batch-size 4 --no-progress"
          + " --evaluation-delta -1 --checkpoint-dir - ";
  private static final String UNEQUAL =
      "--dataset blobs,features:4 --partition dirichlet,alpha:0.3 --nb-workers 5 ";
  private static final String FIRST_ATTACKS =
      " --nb-real-byz-workers 1 --byzantine-ids 0 --attack ";

  // Both send zeros
  private static final String COLLUDING = FIRST_ATTACKS + "empire,epsilon:0";
  private static final String LOCAL = FIRST_ATTACKS + "blind-inversion,factor:0";

  private static final String SCHEMA =
      """
      {"format": 7, "inputs": "table", "ignored": [], "missing": "mean", "header": true,
       "decimal": "auto", "date-order": "auto",
       "columns": [{"name": "x", "kind": "number", "mean": 9, "deviation": 5}],
       "label": {"name": "y", "kind": "class", "classes": ["no", "yes"]}}
      """;

  @TempDir private Path folder;

  private static double result(String name, String options) {
    Outcome outcome = Runs.run(List.of((RUN + options).split(" +")));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.result(name);
  }

  private static void assertSameWeights(String options) {
    String run = options + " --max-step 3";
    double local = result("loss", run + " --weights examples" + LOCAL);
    assertEquals(local, result("loss", run + " --weights examples" + COLLUDING));
    assertNotEquals(local, result("loss", run.replaceAll("--weight-cap \\d+", "") + COLLUDING));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--attacker-data copied"})
  void aColluderWeighsWhatItHolds(String options) {
    assertSameWeights(UNEQUAL + options);
  }

  @Test
  void aRehearsedSiteThatColludesKeepsItsWeight() throws IOException {
    Path schema = Files.writeString(folder.resolve("schema.json"), SCHEMA);
    String sites = String.join(" ", site(400), site(20), site(30), site(200));
    assertSameWeights(
        "--schema %s --site-data %s --nb-workers 4 --weight-cap 1000".formatted(schema, sites));
  }

  private String site(int rows) throws IOException {
    StringBuilder table = new StringBuilder("x,y\n");
    for (int row = 0; row < rows; row++) {
      int x = row * 7 % 19;
      table.append(x).append(x > 9 ? ",yes\n" : ",no\n");
    }
    return "csv,file:" + Files.writeString(folder.resolve(rows + ".csv"), table);
  }

  @Test
  void anEpochIsAsLongAsWithoutAnAttack() {
    String run = UNEQUAL + "--max-epoch 1";
    assertEquals(result("step", run), result("step", run + COLLUDING));
  }
}
