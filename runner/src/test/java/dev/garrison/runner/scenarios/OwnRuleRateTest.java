package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs rules from outside the project without a given rate. */
@Tag("gate")
class OwnRuleRateTest {
  private static final String CHOSEN = "chosen: --learning-rate ";

  @TempDir private static Path classes;

  @BeforeAll
  static void compile() throws IOException {
    UserSources.compile(classes, MoreFiles.listFiles(Path.of("src/test/resources/voting")));
  }

  private static Outcome train(String options) {
    Outcome outcome =
        Runs.run(
            RunFiles.words(
                "--dataset digits --model jvm-logistic --nb-workers 5 --f 1 --max-step 30 --evaluation-delta -1 --checkpoint-dir - --no-progress "
                    + options,
                "--plugins",
                classes.toString()));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  private static String rate(Outcome outcome) {
    assertTrue(outcome.out().startsWith(CHOSEN), outcome.out());
    return outcome.out().lines().findFirst().orElseThrow().substring(CHOSEN.length());
  }

  @Test
  void aUsersRuleGetsTheRateAndTheScoreOfTheSameBundledRule() {
    Outcome bundled = train("--aggregator majority-vote");
    Outcome own = train("--aggregator own-vote");
    assertNotEquals(rate(train("--aggregator median")), rate(bundled));
    assertEquals(rate(bundled), rate(own));
    assertEquals(bundled.result("loss"), own.result("loss"));
  }

  @Test
  void aUsersPreAggregatorTakesPartInTheTrials() {
    Outcome shortened = train("--aggregator median --pre-aggregators shorten");
    assertTrue(shortened.result("top1-X-acc") > 0.6, shortened.out());
  }

  @Test
  void theTrialsLeaveNothingInAStaticField() {
    String rule = "--aggregator own-vote,with:static";
    Outcome measured = train(rule);
    Outcome given = train(rule + " --lr " + rate(measured));
    assertEquals(given.result("loss"), measured.result("loss"));
  }
}
