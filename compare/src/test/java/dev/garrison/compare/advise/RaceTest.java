package dev.garrison.compare.advise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.cli.Arguments;
import dev.garrison.results.records.EvaluationLine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The race on made-up scores, with a budget that is counted in runs. */
class RaceTest {
  private static final ImmutableMap<String, Double> UNDER_ATTACK =
      ImmutableMap.of("broken", 0.1, "fair", 0.88, "lucky", 0.9, "good", 0.89);

  private int left;

  /** Lucky falls to an attack of the second round, and only fair keeps the backdoor out. */
  private static Heat.Score score(Heat heat) {
    String name = heat.defence().toString();
    double accuracy = heat.attack().equals(Heat.NONE) ? 0.95 : UNDER_ATTACK.get(name);
    double success = name.equals("fair") ? 0.01 : 0.9;
    return new Heat.Score(
        Assessment.of(
            Map.of(
                EvaluationLine.ACCURACY,
                name.equals("lucky") && heat.attack().equals(StandardAttacks.UNTARGETED.get(5))
                    ? 0.5
                    : accuracy + 0.001 * heat.seed())),
        Map.of("hidden-backdoor", success, "backdoor", 0.0).getOrDefault(heat.attack(), Double.NaN),
        1,
        List.of());
  }

  private Race race(int runs, String options) throws IOException {
    left = runs;
    Race race =
        new Race(
            UNDER_ATTACK.keySet().stream().map(Candidate::parse).toList(),
            // The counts below are for sixteen attacks
            StandardAttacks.NAMES.stream().filter(name -> !name.equals("late-ascent")).toList(),
            Criterion.ACCURACY,
            AdviceOptions.of(
                Arguments.parse(AdviceOptions.all(), ("--f 1 --seeds 3 " + options).split(" +"))));
    race.run(
        (title, heats) -> {
          List<Heat> made = heats.subList(0, Math.min(left, heats.size()));
          left -= made.size();
          return Maps.toMap(made, RaceTest::score);
        },
        () -> left);
    return race;
  }

  /** Each defence with its number of runs. */
  private static List<String> runs(Race race) {
    return race.ranking().stream().map(one -> one.defence() + " " + one.scores().size()).toList();
  }

  @Test
  void losersAreDroppedEarly() throws IOException {
    Race race = race(1000, "");
    assertEquals(List.of("good 51", "fair 51", "lucky 17", "broken 7"), runs(race));
    assertFalse(race.isCutShort());
    // Exact but for rounding
    assertEquals(0.892, race.ranking().get(0).worst(), 1e-12);
    assertEquals(0.001, race.ranking().get(0).spread(), 1e-12);
  }

  @Test
  void aLimitOnTheBackdoorComesBeforeAccuracy() throws IOException {
    assertEquals("fair 51", runs(race(1000, "--max-attack-success 0.5")).get(0));
  }

  @Test
  void whenTimeEndsOnlyRunsThatAllHaveMadeCount() throws IOException {
    assertEquals(List.of(), runs(race(7, "")));
    assertEquals(List.of("lucky 2", "good 2", "fair 2", "broken 2"), runs(race(11, "")));
    Race race = race(46, "");
    assertEquals(List.of("good 16", "lucky 16", "fair 7", "broken 7"), runs(race));
    assertTrue(race.isCutShort());
  }
}
