package dev.garrison.runner.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
  private static Rounds read(String json) {
    return Rounds.read(OptionValues.parse(json), 10, 4, 100, false);
  }

  @Test
  void withoutAWordAllWorkersSendAGradientAndCountTheSame() {
    Rounds rounds = read("{}");
    assertEquals(0, rounds.localSteps());
    assertEquals(Optional.empty(), rounds.localLearningRate());
    assertEquals(1, rounds.batches());
    assertEquals(10, rounds.participants());
    assertEquals(false, rounds.weighted());
    assertEquals(4, rounds.declared());
  }

  /** Of 10 workers 4 are Byzantine. 3 drawn are all Byzantine in one of 30 draws. */
  @Test
  void theRuleIsToldOfAllWhoMayBeDrawnOrOfFewerWhereMoreAreImprobable() {
    assertEquals(3, read("{\"participation\": 3}").declared());
    OptionValues fewer = OptionValues.parse("{\"participation\": 30, \"round-f\": 9}");
    assertEquals(9, Rounds.read(fewer, 100, 10, 1000, true).declared());
    UserException e =
        assertThrows(UserException.class, () -> Rounds.read(fewer, 100, 10, 100_000, true));
    assertEquals(
        "--round-f: expected 10 to 10: with fewer, the chance that some of 100000 steps draws more"
            + " Byzantine workers is over 1 %, got \"9\"; raise it, or simulate the run in one process",
        e.getMessage());
    assertThrows(UserException.class, () -> Rounds.read(fewer, 100, 10, 0, true));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "10, 10", "1.0, 10", "0.3, 3", "0.31, 4", "0.01, 1"})
  void wholeNumbersAreWorkersAndNumbersWithAPointShares(String text, int participants) {
    assertEquals(participants, read("{\"participation\": \"" + text + "\"}").participants());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"participation\": 0} | --participation: expected a number of workers from 1 to"
            + " --nb-workers 10, or a share of them like 0.3, got \"0\"",
        "{\"participation\": 11} | --participation: expected a number of workers from 1 to"
            + " --nb-workers 10, or a share of them like 0.3, got \"11\"",
        "{\"participation\": 1.5} | --participation: expected a number of workers from 1 to"
            + " --nb-workers 10, or a share of them like 0.3, got \"1.5\"",
        "{\"local-steps\": 0} | --local-steps: expected an integer >= 1, got \"0\"",
        "{\"local-steps\": 4} | --local-steps: needs a rate for these steps as well; give"
            + " --local-learning-rate fixed,initial-rate:0.1, for example",
        "{\"local-learning-rate\": \"fixed\"} | --local-learning-rate: goes with --local-steps K",
        "{\"round-f\": 1} | --round-f: goes with --participation: otherwise all workers take part",
        "{\"participation\": 3, \"round-f\": 4} | --round-f: expected at most 3: no sample has more Byzantine workers, got \"4\"",
        "{\"weights\": \"many\"} | --weights: expected examples or equal, got \"many\"",
        "{\"weight-cap\": 3} | --weight-cap: goes with --weights examples",
      })
  void mistakesAreNamed(String json, String expected) {
    UserException e = assertThrows(UserException.class, () -> read(json.trim()));
    assertEquals(expected.trim(), e.getMessage());
  }
}
