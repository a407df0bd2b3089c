package dev.garrison.runner.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.cli.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CadenceTest {
  private static RunConfig parse(String words) {
    String[] all = ("--aggregator average --nb-workers 4 " + words).strip().split(" ");
    return ((Request.Run) Request.parse(all).action()).config().inSteps(() -> 100);
  }

  @ParameterizedTest
  @CsvSource({
    "--max-step 300, 15, 1",
    "--max-step 10000, 500, 20",
    "--max-step 7, 1, 1",
    // Without an end: as a run that is given no number
    "--max-step 0, 500, 20",
    "--max-epoch 10, 50, 2"
  })
  void evaluationsAndSummariesAreByStepsUnlessSomethingElseIsSaid(
      String words, long evaluation, long summary) {
    assertEquals(new Cadence(evaluation, -1), parse(words).evaluation());
    assertEquals(new Cadence(summary, -1), parse(words).summary());
  }

  @ParameterizedTest
  @CsvSource({
    "--evaluation-delta 100, 100, -1",
    "--evaluation-period 10, -1, 10",
    "--evaluation-delta 100 --evaluation-period 10, 100, 10",
    "--evaluation-delta -1 --evaluation-period 10, -1, 10",
    "--evaluation-period -1, -1, -1",
    "--evaluation-epoch 2, 200, -1"
  })
  void whatIsSaidCounts(String words, long delta, double period) {
    assertEquals(new Cadence(delta, period), parse(words).evaluation());
  }

  @Test
  void aNegativeNumberOfStepsStartsNoTimer() {
    RunConfig config = parse("--evaluation-delta -1 --summary-delta -1");
    assertFalse(config.evaluation().isDue(1_000_000, 1e6));
    assertFalse(config.summary().isDue(1_000_000, 1e6));
    assertTrue(config.evaluates(), "the first and the last model are still recorded");
  }

  @Test
  void stepsAreTheSameInEveryRunWhereTheyAloneDecide() {
    Cadence steps = new Cadence(15, -1);
    assertEquals(120, steps.countedFrom(127));
    assertTrue(steps.isAlwaysAt(120));
    assertFalse(steps.isAlwaysAt(127));
    Cadence timed = new Cadence(15, 10);
    assertEquals(127, timed.countedFrom(127));
    assertFalse(timed.isAlwaysAt(120));
  }
}
