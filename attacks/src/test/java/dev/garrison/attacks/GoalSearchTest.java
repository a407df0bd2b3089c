package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GoalSearchTest {
  private static final int D = 300;
  private static final Cohort COHORT = new Cohort(11, 2);

  /** Nine rows whose coordinates differ in spread. */
  private static Proposals honest(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    float[][] rows = new float[9][D];
    for (float[] row : rows) {
      for (int c = 0; c < D; c++) {
        row[c] = (float) (0.3 + random.nextGaussian() * (1 + c % 3));
      }
    }
    return Proposals.of(rows);
  }

  private static float[] goal() {
    float[] goal = new float[D];
    for (int c = 0; c < 20; c++) {
      goal[c] = c - 9.5f;
    }
    return goal;
  }

  private static float[] forged(GoalSearch search, AdversaryView view, float[] goal) {
    float[][] forged = new float[2][D];
    search.forge(view, goal, forged);
    assertArrayEquals(forged[0], forged[1]);
    return forged[0];
  }

  private static double progress(AdversaryView view, float[] row) {
    float[] out = new float[D];
    float[] goal = goal();
    return new Rehearsal(view, row, 0, D).run(out)
        ? IntStream.range(0, D).mapToDouble(c -> (double) out[c] * goal[c]).sum()
        : 0;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"caf", "trimmed-mean", "multi-krum", "signguard", "cge", "geometric-median"})
  @Tag("gate")
  void gainsNearlyAsMuchAsAnExhaustiveSearch(String rule) {
    Aggregator defence = Rules.of(rule, 11, 2);
    double found = 0;
    double possible = 0;
    for (int seed = 0; seed < 4; seed++) {
      AdversaryView view = Views.of(honest(seed), COHORT, defence);
      GoalShapes shapes = new GoalShapes();
      shapes.prepare(view.honest(), Row.of(goal()));
      double idle = progress(view, shapes.mean().values());
      double best = idle;
      float[] row = new float[D];
      for (GoalShapes.Shape shape : GoalShapes.Shape.values()) {
        for (int k = 0; k < 60; k++) {
          shapes.write(shape, 0.1 * StrictMath.pow(1.1, k), Row.of(row));
          best = Math.max(best, progress(view, row));
        }
      }
      possible += best - idle;
      found += progress(view, forged(new GoalSearch(), view, goal())) - idle;
    }
    assertTrue(possible > 0 && found >= 0.9 * possible, found + " of " + possible);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clipping,threshold:5 winsorize caf",
        "clipping,threshold:5 average",
        "arc average",
        "clipped-average",
        "clipped-average,threshold:5"
      })
  void aClippedRowIsWithinTheLimitAndGainsAsMuch(String rule) {
    AdversaryView view = Views.of(honest(1), COHORT, Rules.of(rule, 11, 2));
    float[] clipped = forged(new GoalSearch(new Steering(20, false)), view, goal());
    float[] whole = unclipped(rule);
    double longestHonest =
        Stream.of(view.honest().rows()).mapToDouble(GoalSearchTest::norm).max().orElseThrow();
    double limit = rule.contains("threshold") ? 5 : longestHonest;

    assertTrue(norm(whole) > limit, () -> "norm " + norm(whole));
    assertTrue(norm(clipped) <= limit, () -> "norm " + norm(clipped));
    // The row stays a millionth within the limit, and floats round
    assertEquals(progress(view, whole), progress(view, clipped), 1e-3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"caf", "nnm clipping,threshold:5 average", "clipping,threshold:1e6 caf"})
  void aRowThatTheDefenceWouldNotClipStaysAsItIs(String rule) {
    AdversaryView view = Views.of(honest(1), COHORT, Rules.of(rule, 11, 2));
    assertArrayEquals(unclipped(rule), forged(new GoalSearch(), view, goal()));
  }

  /** Searches against a defence that does not tell at which norm it clips. */
  private static float[] unclipped(String rule) {
    Aggregator defence = Rules.of(rule, 11, 2);
    Aggregator opaque = (proposals, out) -> defence.aggregate(proposals, out);
    return forged(new GoalSearch(), Views.of(honest(1), COHORT, opaque), goal());
  }

  private static double norm(float[] row) {
    return Math.sqrt(Vectors.squaredDistance(row, new float[D]));
  }

  @Test
  void findsARowThatOnlyANarrowFilterAdmits() {
    GoalShapes shapes = new GoalShapes();
    shapes.prepare(honest(1), Row.of(goal()));
    float[] mean = shapes.mean().values();
    // The honest rows are about 35 away from their mean
    AdversaryView view =
        Views.of(
            honest(1),
            COHORT,
            (rows, out) ->
                System.arraycopy(
                    Vectors.squaredDistance(rows.row(10), mean) < 4 ? rows.row(10) : mean,
                    0,
                    out,
                    0,
                    D));
    assertEquals(3, Vectors.squaredDistance(forged(new GoalSearch(), view, goal()), mean), 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 13})
  void keepsToItsEvaluations(int evaluations) {
    AdversaryView view = Views.of(honest(1), COHORT, Rules.of("caf", 11, 2));
    forged(new GoalSearch(evaluations), view, goal());
    assertEquals(evaluations, view.defence().runs());
  }

  @ParameterizedTest
  @ValueSource(floats = {0, Float.NaN, Float.POSITIVE_INFINITY})
  void sendsTheMeanForAGoalWithoutDirection(float value) {
    float[] goal = new float[D];
    goal[3] = value;
    AdversaryView view = Views.of(honest(1), COHORT, ColludingAttackContract::unused);
    assertArrayEquals(
        Rules.of("average", 9, 0).aggregate(honest(1).rows()),
        forged(new GoalSearch(), view, goal),
        1e-5f);
  }

  @Test
  void leavesTheStateOfTheDefenceAlone() {
    Supplier<Aggregator> another = () -> Rules.of("centered-clipping,tau:auto", 11, 2);
    Aggregator tried = another.get();
    forged(new GoalSearch(), Views.of(honest(1), COHORT, new KnownDefence(tried, another)), goal());
    assertArrayEquals(another.get().aggregate(honest(2).rows()), tried.aggregate(honest(2).rows()));
  }
}
