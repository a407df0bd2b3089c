package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeparationSearchTest {
  private static final int D = 200;
  private static final int B = 3;
  private static final Cohort COHORT = new Cohort(13, B);
  private static final float[] GOAL = noise(new SplittableRandom(99));

  private static float[] noise(SplittableRandom random) {
    float[] row = new float[D];
    for (int c = 0; c < D; c++) {
      row[c] = (float) (0.3 + random.nextGaussian());
    }
    return row;
  }

  /** Ten rows, about 20 apart. */
  private static Proposals honest(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return Proposals.of(Stream.generate(() -> noise(random)).limit(10).toArray(float[][]::new));
  }

  /** Drops each row that has another within a distance, and gives the rest to a rule. */
  private static Aggregator sham(double distance, String rule) {
    return (proposals, out) -> {
      List<float[]> kept = new ArrayList<>();
      for (int i = 0; i < proposals.count(); i++) {
        float[] row = proposals.row(i);
        long near =
            Stream.of(proposals.rows())
                .filter(other -> Vectors.squaredDistance(row, other) <= distance * distance)
                .count();
        if (near > 1) {
          proposals.exclude(i);
        } else {
          kept.add(row);
        }
      }
      float[] result = Rules.of(rule, kept.size(), B).aggregate(kept.toArray(float[][]::new));
      System.arraycopy(result, 0, out, 0, D);
    };
  }

  private static float[][] forged(String attack, Aggregator defence) {
    float[][] forged = new float[B][D];
    ((ColludingAttack) AttackPlugins.create(attack))
        .forge(Views.of(honest(1), COHORT, defence), forged);
    return forged;
  }

  @ParameterizedTest
  @CsvSource({"mimic, 0", "mimic, 5", "'rop,z:20', 0", "'rop,z:20', 5"})
  void anAttackWithoutASearchSeparatesItsRowsOnlyWhereThatPays(String attack, double distance) {
    float[] equal = forged(attack, ColludingAttackContract::unused)[0];
    float[][] apart = forged(attack + ",distinct:true", sham(distance, "average"));
    assertTrue(Vectors.squaredDistance(apart[0], apart[1]) > distance * distance);
    // The tolerance is for rounding
    assertArrayEquals(equal, Rules.of("average", B, 0).aggregate(apart), 1e-4f);

    for (float[] row : forged(attack + ",distinct:true", Rules.of("average", COHORT.n(), B))) {
      assertArrayEquals(equal, row);
    }
  }

  private static float[][] steered(AdversaryView view, boolean distinct) {
    float[][] forged = new float[B][D];
    new GoalSearch(new Steering(20, distinct)).forge(view, GOAL, forged);
    return forged;
  }

  /** How far the search moves a defence along the goal, beyond the honest mean. */
  private static double gain(Aggregator defence, boolean distinct) {
    AdversaryView view = Views.of(honest(1), COHORT, defence);
    float[] result = new float[D];
    assertTrue(new Rehearsal(view, steered(view, distinct)).run(result));
    float[] mean = Rules.of("average", 10, 0).aggregate(honest(1).rows());
    return IntStream.range(0, D).mapToDouble(c -> (result[c] - mean[c]) * GOAL[c]).sum();
  }

  @ParameterizedTest
  @CsvSource({
    "0, clipped-average",
    "0, median",
    "0, caf",
    "4, trimmed-mean",
    "4, multi-krum",
    "10, clipped-average"
  })
  void aShamThatDropsSimilarRowsIsMovedLikeTheRuleBehindIt(double distance, String rule) {
    double behind = gain(Rules.of(rule, COHORT.n(), B), false);
    assertTrue(gain(sham(distance, rule), false) < 0.3 * behind);
    double found = gain(sham(distance, rule), true);
    // The search resolves a strength only to about a tenth
    assertTrue(found > 0.85 * behind, found + " of " + behind);
  }

  static Stream<ColludingAttack> otherSearches() {
    SearchEffort effort = new SearchEffort(20, 0);
    return Stream.of(
        new OptimalEmpire(effort, true),
        new OptimalLittle(effort, true),
        new BulyanAttack(
            OptionalInt.empty(), 20, OptionalDouble.empty(), BulyanAttack.Direction.ONE, true));
  }

  @ParameterizedTest
  @MethodSource("otherSearches")
  void theOtherSearchesPassAShamTooWithRowsThatTheyHaveRehearsed(ColludingAttack attack) {
    List<String> rehearsed = new ArrayList<>();
    Aggregator sham = sham(0, "clipped-average");
    Aggregator watched =
        (proposals, out) -> {
          rehearsed.add(Arrays.deepToString(Arrays.copyOfRange(proposals.rows(), 10, 13)));
          sham.aggregate(proposals, out);
        };
    AdversaryView view = Views.of(honest(1), COHORT, watched);
    float[][] forged = new float[B][D];
    attack.forge(view, forged);
    assertTrue(rehearsed.contains(Arrays.deepToString(forged)));
    assertTrue(new Rehearsal(view, forged).keepsForged(new float[D]));
  }

  @ParameterizedTest
  @ValueSource(strings = {"average", "median", "multi-krum", "clipping,threshold:5 trimmed-mean"})
  void keepsEqualRowsWhereDistinctOnesGainNothing(String rule) {
    AdversaryView view = Views.of(honest(1), COHORT, Rules.of(rule, COHORT.n(), B));
    assertArrayEquals(steered(view, false), steered(view, true));
  }

  @Test
  void triesAllSeparationsAtEvery25thSearchAlsoAfterARestore() {
    Aggregator sham = sham(0, "average");
    GoalSearch search = new GoalSearch(new Steering(2, true));
    KnownDefence before = new KnownDefence(sham);
    for (int step = 0; step < 27; step++) {
      KnownDefence known = new KnownDefence(sham);
      assertTrue(known.restoreLearnt(before.learnt()).names().isEmpty());
      search.forge(Views.of(honest(step), COHORT, known), GOAL, new float[B][D]);
      assertEquals(step % 25 == 0 ? 12 : 4, known.runs(), "step " + step);
      before = known;
    }
  }

  @Test
  void attackersWithoutAGoalStayApart() {
    AdversaryView view = Views.of(honest(1), COHORT, sham(0, "average"));
    float[][] forged = steered(view, true);
    new GoalSearch(new Steering(20, true)).forge(view, new float[D], forged);
    assertFalse(Arrays.equals(forged[0], forged[1]));
  }
}
