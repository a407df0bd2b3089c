package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateRunsTest {
  private static final String BLOBS =
      "--dataset blobs,features:4,classes:3 --model jvm-logistic --nb-workers 5 --f 1 --lr 0.5 --no-progress --evaluation-delta -1 --summary-delta -1 ";
  private static final String PRIVACY = "--privacy rate:0.05,noise:1.75 ";

  @TempDir private Path folder;

  @Test
  @Tag("gate")
  void theResultAndTheReportCountEveryLocalStep() throws IOException {
    Outcome run = train(PRIVACY + "--max-step 4 --local-steps 100 --local-learning-rate 0.1");
    assertEquals(0, run.status(), run.err());
    // dp-accounting gives 2.9505 for 400 gradients
    assertTrue(run.out().matches("(?s).*\nresult: .* epsilon=2\\.950\\d .*"), run.out());
    assertTrue(run.out().contains("this is simulated"), run.out());
    assertTrue(Files.readString(folder.resolve("report.html")).contains("Privacy: epsilon 2.950"));
  }

  @Test
  @Tag("gate")
  void aResumedRunKeepsItsNoiseAndCannotOutgrowItsEpsilon() {
    String first = "--privacy rate:0.05,epsilon:1 --max-step 4";
    assertTrue(train(first).out().matches("(?s).* epsilon=(1|0\\.999\\d*) .*"));
    assertRefused("step 8 has epsilon", train(first));
    assertRefused(
        "the earlier steps differ in --privacy",
        train(PRIVACY + "--max-step 1 --resume-with-changes"));
    Outcome longer = train("--privacy rate:0.05,epsilon:2 --max-step 1");
    assertTrue(
        longer.out().matches("(?s).*result: step=5 .* epsilon=1\\.0\\d* .*"),
        longer.out() + longer.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--dataset csv,file:@visits.csv,label:ill,drop:patient_id --nb-workers 1",
        "--site-data csv,file:@visits.csv --schema @schema.json --nb-workers 1"
      })
  void aTableWithPersonsNeedsItsUnitNamed(String data) throws IOException {
    StringBuilder table = new StringBuilder("patient_id,x,ill\n");
    for (int row = 0; row < 60; row++) {
      table.append("p%d,%d,%s\n".formatted(row / 3, row, row % 2 == 0 ? "no" : "yes"));
    }
    Files.writeString(folder.resolve("visits.csv"), table);
    Files.writeString(
        folder.resolve("schema.json"),
        """
        {"format": 1, "inputs": "table", "missing": "mean",
         "columns": [{"name": "x", "kind": "number", "mean": 30, "deviation": 17}],
         "label": {"name": "ill", "kind": "class", "classes": ["no", "yes"]}}
        """);
    String run =
        (data + " --checkpoint-dir @run").replace("@", folder + "/")
            + " --model jvm-logistic --aggregator average --max-step 1 --privacy rate:0.5,noise:2";
    for (int attempt = 0; attempt < 2; attempt++) {
      assertRefused("add unit:row", Runs.run(run.split(" ")));
    }
    Outcome named = Runs.run((run + ",unit:row").split(" "));
    assertEquals(0, named.status(), named.err());
    Outcome resumed = Runs.run(run.split(" "));
    assertEquals(0, resumed.status(), resumed.err());
  }

  @Test
  void plainStepsAreNotDeclaredPrivateAfterwards() {
    assertEquals(0, train("--max-step 1").status());
    assertRefused(
        "the earlier steps differ in --privacy",
        train(PRIVACY + "--max-step 1 --resume-with-changes"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--aggregator average --worker-momentum 0.9 --worker-clip 1 --codec top-k,ratio:0.5",
        "--aggregator median --local-steps 2 --local-learning-rate 0.1 --participation 3 --codec bfloat16",
        "--aggregator median --trainer asynchronous --buffer 3",
        "--aggregator median --trainer replicated-servers",
        "--trainer peer-to-peer,graph:complete"
      })
  @Tag("gate")
  void everyTrainerAddsTheNoiseAndResumesWithTheSameBits(String options) {
    Stepper.assertResumes(BLOBS + PRIVACY + options);
    assertFalse(
        Arrays.equals(
            Stepper.train(BLOBS + PRIVACY + options, 1),
            Stepper.train(BLOBS + "--privacy rate:0.05,noise:3 " + options, 1)));
  }

  @Test
  void withAllRowsAndALooseNormItIsThePlainGradientWithItsRegularizationAndPoison()
      throws IOException {
    Path table = Files.writeString(folder.resolve("t.csv"), "x,y\n" + "-1,a\n1,b\n".repeat(1500));
    String run =
        "--dataset csv,label:y,file:%1$s,test-file:%1$s --model jvm-logistic --nb-workers 3 --aggregator average --lr 1 --batch-size 1000 --l2-regularize 0.1 --attack label-flip --nb-real-byz-workers 1 "
            .formatted(table);
    // No gradient is longer than 2, and the noise in the model has a deviation of 1.6e-4
    assertArrayEquals(
        Stepper.train(run, 2), Stepper.train(run + "--privacy rate:1,noise:0.1,clip:2", 2), 1e-3f);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --aggregator median --audit 0.5                   | --audit
          --aggregator median --assignment groups,size:5    | --assignment
          --aggregator average --weights examples           | --weights
          --aggregator median --class-weights balanced      | --class-weights
          --aggregator median --logit-offset                | --logit-offset
          --aggregator median --partition consecutive       | --partition
          --aggregator median --partition all-examples               | several times
          --aggregator fltrust                              | fltrust
          --trainer peer-to-peer,algorithm:mozi             | mozi
          --trainer peer-to-peer,graph:complete,replay:2    | replay
          """)
  void whatTheAccountantDoesNotCoverIsRefusedByName(String options, String named) {
    String said =
        assertThrows(UserException.class, () -> Stepper.train(BLOBS + PRIVACY + options, 1))
            .getMessage();
    assertTrue(said.contains(named) && said.contains("--privacy"), said);
  }

  @Test
  void batchNormalizationIsRefused() {
    String run = PRIVACY + "--dataset digits --model cnn-norm --nb-workers 1 --aggregator average";
    String said = assertThrows(UserException.class, () -> Stepper.train(run, 1)).getMessage();
    assertTrue(said.startsWith("--privacy") && said.contains("batch normalization"), said);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3                                 | expected settings
          noise:1                           | needs a rate
          rate:0.1                          | noise or epsilon
          rate:0.1,noise:0                  | noise: expected
          rate:NaN,noise:1                  | rate: expected
          rate:0.1,sigma:1                  | unknown argument
          rate:0.1,noise:1,noise:2          | twice
          rate:0.1,epsilon:3 --max-epoch 1  | length in steps
          rate:0.1,epsilon:3 --max-step 0   | length in steps
          rate:0.1,noise:1,epsilon:3 --max-step 0 | endless
          """)
  void badSettingsAreRefused(String settings, String reason) {
    assertRefused(reason, train("--privacy " + settings));
  }

  private Outcome train(String options) {
    return Runs.run(
        ImmutableList.<String>builder()
            .addAll(Splitter.on(' ').split(BLOBS + "--aggregator median " + options))
            .add("--checkpoint-dir", folder.toString())
            .build());
  }

  private static void assertRefused(String reason, Outcome run) {
    assertEquals(2, run.status(), run.err());
    assertTrue(run.err().contains("--privacy") && run.err().contains(reason), run.err());
  }
}
