package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs with several servers. */
class ReplicatedServersTest {
  private static final String USUAL =
      "--experiment digits,model:logistic --aggregator median --nb-workers 10"
          + " --nb-decl-byz-workers 2 --learning-rate-args initial-rate:0.1 --no-progress --seed 3"
          + " --evaluation-delta -1";

  @TempDir private Path folder;

  private Outcome run(String dir, String more) {
    return Runs.run(
        RunFiles.words(USUAL + " " + more, "--checkpoint-dir", folder.resolve(dir).toString()));
  }

  @Test
  @Tag("gate")
  void goesOnToTheBit() throws IOException {
    String more =
        "--trainer replicated-servers,gather:2,lying:1,attack:reverse --optimizer momentum"
            + " --worker-momentum 0.5 --until-step ";
    assertEquals(0, run("whole", more + 9).status());
    assertEquals(0, run("parts", more + 4).status());
    Outcome rest = run("parts", more + 9);
    assertEquals(0, rest.status(), rest.err());
    Map<String, float[]> expected = RunFiles.vectors(folder.resolve("whole"));
    Map<String, float[]> there = RunFiles.vectors(folder.resolve("parts"));
    assertEquals(expected.keySet(), there.keySet());
    expected.forEach((name, values) -> assertArrayEquals(values, there.get(name), name));
  }

  /** One lying server of five is stood, two are one too many. */
  @ParameterizedTest
  @CsvSource({"1, 0.7, 1", "2, 0, 0.5"})
  @Tag("gate")
  void aLyingServerIsStood(int lying, double least, double most) {
    Outcome outcome =
        run(
            "run" + lying,
            "--trainer replicated-servers,attack:reverse,lying:%d --max-step 120".formatted(lying));
    if (outcome.status() == 3) {
      assertEquals(2, lying);
      return;
    }
    assertEquals(0, outcome.status(), outcome.err());
    double accuracy =
        Double.parseDouble(outcome.out().replaceAll("(?s).* top1-X-acc=([0-9.]+) .*", "$1"));
    assertTrue(accuracy >= least && accuracy <= most, outcome.out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "servers:4 | servers: 4 are too few for f:1; take 5 or more, or a smaller f",
        "lying:4,attack:reverse | lying: expected fewer than the 4 servers",
        "lying:1 | lying, attack: give both, or none of the two",
        "f:0,lying:1,attack:slow | does not forge what several send"
      })
  void wrongNumbersAreRefused(String arguments, String message) {
    Outcome outcome = run("no", "--trainer replicated-servers," + arguments);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains(message), outcome.err());
  }
}
