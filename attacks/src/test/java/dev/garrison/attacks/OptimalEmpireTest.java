package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Average;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Krum;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.MinimumDiameterAveraging;
import dev.garrison.aggregators.MultiKrum;
import dev.garrison.aggregators.Nnm;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.TrimmedMean;
import dev.garrison.aggregators.Weights;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptimalEmpireTest extends ColludingAttackContract {
  @Override
  String spec() {
    return "optimal-empire";
  }

  @Override
  Aggregator defence(Cohort cohort) {
    return Defences.average(cohort);
  }

  private static double harm(Aggregator defence, float[][] honest, double epsilon) {
    double[] mean = Defences.mean(honest);
    return Defences.harm(defence, honest, k -> -epsilon * mean[k]);
  }

  @Test
  void doesAlmostAsMuchHarmAsAFineGridAndMoreThanPlainEmpire() {
    for (long seed = 0; seed < 5; seed++) {
      float[][] honest = Defences.honest(seed, 8, 40);
      double mean = Defences.mean(honest)[0];
      for (Aggregator defence :
          List.of(new Median(Defences.COHORT, Weights.equal()), new Krum(Defences.COHORT))) {
        double epsilon =
            -Defences.forge("optimal-empire,distinct:false", defence, honest)[0][0] / mean;
        double found = harm(defence, honest, epsilon);
        double best = 0;
        for (double x = -20; x <= 20; x += 0.05) {
          best = Math.max(best, harm(defence, honest, x));
        }
        String where = "seed %d, epsilon=%g, harm %g of %g".formatted(seed, epsilon, found, best);
        // A defence that selects has more than one peak
        assertTrue(found >= 0.9 * best, where);
        assertTrue(found >= harm(defence, honest, 1.1) - 1e-6, where);
      }
    }
  }

  @Test
  void againstTheMeanGoesAsFarAsItsEvaluationsLet() {
    float[][] honest = {{1}, {3}, {1}, {3}, {1}, {3}, {1}, {3}};
    // Mean 2 and spread 1: 30 spreads below at the tenth, four times that at the twelfth
    float[][] forged =
        Defences.forge(
            "optimal-empire,evaluations:10", new Average(Defences.COHORT, Weights.equal()), honest);
    assertArrayEquals(new float[][] {{-28}, {-28}, {-28}}, forged);
    forged =
        Defences.forge(
            "optimal-empire,evaluations:12", new Average(Defences.COHORT, Weights.equal()), honest);
    assertArrayEquals(new float[][] {{-118}, {-118}, {-118}}, forged);
  }

  /**
   * The published search of another library, at equal cost: from 0 in steps that double while that
   * helps, then back in steps that shrink by a fifth.
   */
  private static double harmOfTheOtherSearch(Aggregator defence, float[][] honest) {
    double best = harm(defence, honest, 0);
    double at = 0;
    double step = 10;
    double bestAt = 0;
    boolean growing = true;
    for (int evaluation = 1; evaluation < 20; evaluation++) {
      if (growing) {
        at = bestAt + step;
      } else if (at < bestAt) {
        at += step;
      } else {
        double before = at;
        for (at -= step; at < 0; ) {
          at = (at + before) / 2;
        }
      }
      double harm = harm(defence, honest, at);
      growing &= harm > best;
      if (harm > best) {
        best = harm;
        bestAt = at;
      }
      step *= growing ? 2 : 0.8;
    }
    return best;
  }

  @Test
  void doesNoLessHarmThanAnotherLibrarysSearchOfTheSameCost() {
    for (Aggregator defence :
        List.of(
            new MultiKrum(Defences.COHORT, OptionalInt.empty()),
            new Krum(Defences.COHORT),
            new MinimumDiameterAveraging(Defences.COHORT),
            new Pipeline(
                List.of(new Nnm(Defences.COHORT)),
                new TrimmedMean(Defences.COHORT, Weights.equal(), OptionalDouble.empty())))) {
      double ours = 0;
      double theirs = 0;
      for (long seed = 0; seed < 12; seed++) {
        float[][] honest = Defences.honest(seed, 8, 40);
        float scale = (float) Math.pow(4, seed % 4 - 2);
        for (float[] row : honest) {
          for (int k = 0; k < row.length; k++) {
            // Means from a sixteenth of the spread to four times as long
            row[k] += (scale - 1) * (float) Defences.mean(honest)[k];
          }
        }
        double epsilon =
            -Defences.forge("optimal-empire,distinct:false", defence, honest)[0][0]
                / Defences.mean(honest)[0];
        double found = harm(defence, honest, epsilon);
        double other = harmOfTheOtherSearch(defence, honest);
        assertTrue(
            found >= 0.95 * other,
            "%s, seed %d: %g, theirs %g".formatted(defence, seed, found, other));
        ours += found;
        theirs += other;
      }
      assertTrue(ours >= theirs, "%s: %g, theirs %g".formatted(defence, ours, theirs));
    }
  }

  @Test
  void isPlainEmpireAgainstWhatItMayNotOrCannotRun() {
    float[][] honest = Defences.honest(3, 8, 20);
    float[][] plain = Defences.forge("empire", Defences::skipping, honest);
    for (Aggregator defence : List.of(new Defences.WithMemory(), (Aggregator) Defences::skipping)) {
      float[][] forged = Defences.forge("optimal-empire", defence, honest);
      for (int i = 0; i < 3; i++) {
        // The mean is rounded to float before it is scaled: numbers below 8
        assertArrayEquals(plain[i], forged[i], 8 * 0x1p-23f, "seed 3");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"optimal-ipm", "optimal-foe", "opt-foe"})
  void isKnownByItsOtherNames(String alias) {
    assertInstanceOf(OptimalEmpire.class, AttackPlugins.create(alias + ",evaluations:3"));
  }
}
