package dev.garrison.compare.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RateSearchTest {
  private static final List<String> ATTACKS = List.of("a", "b", "c", "d");
  private static final List<Double> RATES = List.of(0.25, 0.5, 1.0, 2.0, 4.0);

  /** Makes all of a rate's runs. */
  private static double worst(RateSearch.Validation runs, double rate) {
    List<String> byHarm = new ArrayList<>(ATTACKS);
    byHarm.sort(Comparator.comparingDouble(attack -> runs.accuracy(rate, attack, 1)));
    return Arrays.stream(
            new double[] {
              runs.accuracy(rate, "none", 1),
              runs.accuracy(rate, byHarm.get(0), 1),
              runs.accuracy(rate, byHarm.get(0), 2),
              runs.accuracy(rate, byHarm.get(1), 2)
            })
        .min()
        .orElseThrow();
  }

  @Test
  void itFindsTheRateThatMakingAllRunsWouldFind() {
    for (int seed = 0; seed < 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Map<List<Object>, Double> known = new HashMap<>();
      RateSearch.Validation runs =
          (rate, attack, runSeed) ->
              known.computeIfAbsent(List.of(rate, attack, runSeed), key -> random.nextDouble());
      RateSearch.Candidate found = new RateSearch(ATTACKS, runs).best(RATES);
      double best = RATES.stream().mapToDouble(rate -> worst(runs, rate)).max().orElseThrow();
      assertEquals(best, found.worst(), "seed " + seed);
      assertEquals(best, worst(runs, found.rate()), "seed " + seed);
    }
  }

  @Test
  void aRateThatAnAttackBreaksGetsNoFurtherRuns() {
    List<String> made = new ArrayList<>();
    RateSearch.Validation runs =
        (rate, attack, seed) -> {
          made.add(rate + attack);
          return attack.equals("c") && rate > 1 ? 0.1 : 0.5 + rate / 10;
        };
    assertEquals(1.0, new RateSearch(ATTACKS, runs).best(RATES).rate());
    assertEquals(
        List.of("4.0a", "4.0b", "4.0c", "2.0c", "1.0c", "1.0a", "1.0b", "1.0d", "1.0a", "1.0b"),
        made.subList(RATES.size(), made.size()));
  }

  @Test
  void theRateWithoutAnAttackMustSuitBothSeedsAndRepeatsNoRun() {
    List<String> clean = new ArrayList<>();
    RateSearch.Validation runs =
        (rate, attack, seed) -> {
          if (!attack.equals("none")) {
            return 0.1 / rate;
          }
          clean.add(rate + " on " + seed);
          return rate == 4 && seed == 2 ? 0 : 0.5 + rate / 10;
        };
    RateSearch search = new RateSearch(ATTACKS, runs);
    assertEquals(0.25, search.best(RATES).rate());
    assertEquals(2.0, search.bestWithoutAttack(RATES));
    assertEquals(List.of("4.0 on 2", "2.0 on 2"), clean.subList(RATES.size(), clean.size()));
  }

  @Test
  void aRuleThatIsRuinedAtEveryRateGetsItsBestCleanOne() {
    RateSearch.Validation runs =
        (rate, attack, seed) -> attack.equals("none") ? 1 - Math.abs(rate - 2) / 10 : 0;
    assertEquals(2.0, new RateSearch(ATTACKS, runs).best(RATES).rate());
  }
}
