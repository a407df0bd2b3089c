package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.testing.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run warns only if its user should act. */
class RunWarningsTest {
  private static final Path TABLES =
      Path.of(System.getProperty("garrison.root"), "examples", "tables");

  @TempDir private Path folder;

  private static Outcome train(String options) {
    Outcome outcome = Runs.run(RunFiles.words(options));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static List<String> warnings(Outcome outcome) {
    return outcome.err().lines().filter(line -> line.startsWith("warn: ")).toList();
  }

  private static List<String> warnings(String options) {
    return warnings(
        train("--dataset blobs --model jvm-logistic --max-step 1 --checkpoint-dir - " + options));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"members.csv --label renewed", "loans.csv --label repaid --source branch"})
  @Tag("gate")
  void theExampleTablesGiveNone(String words) {
    Outcome outcome = train("%s/%s --checkpoint-dir %s".formatted(TABLES, words, folder));
    assertEquals(List.of(), warnings(outcome));
  }

  @Test
  void missingCellsAndMeansThatMoveALittleGiveNone() {
    String members =
        "--model jvm-logistic --nb-workers 1 --aggregator average --max-step 1 --dataset csv,label:renewed,drop:member,missing:mean,file:"
            + TABLES.resolve("members.csv");
    Outcome first = train(members + " --checkpoint-dir " + folder.resolve("first"));
    assertEquals(List.of(), warnings(first));
    assertTrue(first.err().contains("missing cells are filled in: 21"), first.err());
    train(members + ",test-share:0.1 --checkpoint-dir " + folder.resolve("second"));
    Outcome continued =
        train(
            "%s,schema:%s --checkpoint-dir - --init-from %s"
                .formatted(members, folder.resolve("second/schema.json"), folder.resolve("first")));
    assertEquals(List.of(), warnings(continued));
  }

  @Test
  void aLengthThatTheUserChoseForLocalStepsGivesNone() {
    assertEquals(
        List.of(),
        warnings(
            "--nb-workers 3 --aggregator centered-clipping,tau:0.5 --local-steps 4 --local-learning-rate fixed --lr 1"));
  }

  @Test
  void aTrimmedShareIsJudgedByWhatItCutsAndNotByF() {
    String attacked =
        "--nb-workers 10 --nb-real-byz-workers 2 --attack reverse --lr 0.1 --aggregator trimmed-mean,share:";
    assertEquals(List.of(), warnings(attacked + "0.2"));
    String line = Iterables.getOnlyElement(warnings(attacked + "0.1 --f 2"));
    assertTrue(line.contains("cuts 1 of the 10 rows at either end, but 2 may lie"), line);
  }
}
