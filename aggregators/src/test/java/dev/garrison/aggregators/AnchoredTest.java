package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnchoredTest extends AggregatorContract {
  private static final Cohort COHORT = new Cohort(9, 2);
  private static final int D = 100;

  AnchoredTest() {
    super("anchored", "n >= 2f + 1", cohort -> new Anchored(cohort, true), 0x9234cd96);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return new AnchoredOracle(true, false, false)
        .step(IntStream.range(0, rows.length).toArray(), rows, f);
  }

  /** Sums over the rows run in their order. */
  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Override
  protected double tolerance(int n) {
    // That of caf, since the correction has a tenth of such an error
    return new CafTest().tolerance(n);
  }

  /** Returns standard normal rows, whose true mean is zero. */
  private static float[][] noise(Random random) {
    float[][] rows = new float[COHORT.n()][D];
    for (float[] row : rows) {
      for (int c = 0; c < D; c++) {
        row[c] = (float) random.nextGaussian();
      }
    }
    return rows;
  }

  private static Anchored afterSomeSteps(boolean clamp) {
    Anchored rule = new Anchored(COHORT, clamp);
    Random random = new Random(1);
    for (int step = 0; step < 5; step++) {
      rule.aggregate(noise(random));
    }
    return rule;
  }

  /** Returns the mean result in column 0, where the last two workers add a lie to their noise. */
  private static double bias(Aggregator rule) {
    int steps = 1000;
    Random random = new Random(2);
    double sum = 0;
    for (int step = 0; step < steps; step++) {
      float[][] rows = noise(random);
      rows[7][0] += 3;
      rows[8][0] += 3;
      sum += rule.aggregate(rows)[0];
    }
    return sum / steps;
  }

  @ParameterizedTest
  @CsvSource({"true, false, 2", "false, false, 2", "false, true, 2", "false, true, 3"})
  void followsItsOracleWhileWorkersComeAndGo(boolean clamp, boolean tempered, int f) {
    Anchored rule = new Anchored(new Cohort(9, f), clamp, tempered);
    AnchoredOracle oracle = new AnchoredOracle(clamp, tempered && f == 3, tempered);
    Random random = new Random(3);
    for (int step = 0; step < 25; step++) {
      int[] workers = random.ints(0, 12).distinct().limit(9 - step % 3).sorted().toArray();
      float[][] rows = Arrays.copyOf(noise(random), workers.length);
      // A steady lie, and at some steps one that is too far to be booked
      Arrays.fill(rows[0], step % 4 == 0 ? 50 : 1);
      assertClose(
          oracle.step(workers, Rows.wide(rows), f),
          rule.aggregate(new Proposals(step, workers, rows)),
          // The balances carry the rounding of all earlier steps
          10 * tolerance(9),
          "seed 3, step " + step);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLieThatHidesInEachStepsNoiseDoesNotAddUp(boolean clamp) {
    double ofChain = bias(Rules.of(clamp ? "winsorize caf" : "caf", 9, 2));
    double anchored = bias(new Anchored(COHORT, clamp));
    assertTrue(ofChain > 0.3, "seed 2: " + ofChain);
    // The honest mean has a standard error of 0.012
    assertEquals(0, anchored, 0.05, "seed 2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHugeOrNonFiniteRowLeavesItsSendersBalanceAsItWas(boolean clamp) {
    Map<String, float[]> hostile = hostileRows(D);
    hostile.keySet().removeAll(List.of("zero", "denormal"));
    hostile.put("long", Rows.filled(D, 1e6f));
    hostile.forEach((name, row) -> {
      Anchored rule = afterSomeSteps(clamp);
      float[] before = rule.state().get("worker4");
      Random random = new Random(4);
      float[][] rows = noise(random);
      rows[4] = row;
      assertTrue(Vectors.allFinite(rule.aggregate(rows)), name);
      assertArrayEquals(before, rule.state().get("worker4"), name);

      rule.aggregate(noise(random));
      assertFalse(Arrays.equals(before, rule.state().get("worker4")), name);
    });
  }

  @Test
  void temperedGivesNoVoteToACrudeLieAmongRowsThatAgree() {
    hostileRows(D)
        .forEach((name, lie) -> {
          float[][] rows = noise(new Random(5));
          for (float[] row : rows) {
            for (int c = 0; c < D; c++) {
              row[c] = 10 + row[c] / 100;
            }
          }
          rows[2] = lie;
          rows[6] = lie;
          // The honest values deviate by 0.01, and a vote would move the result by about 1
          assertArrayEquals(
              Rows.filled(D, 10),
              new Anchored(new Cohort(9, 3), false, true).aggregate(rows),
              0.05f,
              name);
        });
  }

  @Test
  void amongFewHonestWorkersTemperedKeepsAPartOfWhatOnlyTwoKnow() {
    Cohort cohort = new Cohort(9, 3);
    float[][] rows = noise(new Random(6));
    for (int i = 0; i < rows.length; i++) {
      rows[i][0] = i < 2 ? 20 : 0;
    }
    // The two rows are clipped to about half their length, and have about a sixth of the votes
    assertEquals(0, new Anchored(cohort, false).aggregate(rows)[0], 0.1);
    assertEquals(1.1, new Anchored(cohort, false, true).aggregate(rows)[0], 0.3);
  }

  @Test
  void temperedDoesNotShortenTheLongerRowsOfOverFWorkers() {
    float[][] rows = {{2}, {2}, {2}, {-3}, {-3}};
    // The rows lie on one line, so they have equal votes. Their mean is 0
    float caf = new Caf(new Cohort(5, 1)).aggregate(rows)[0];
    Tempered rule = new Tempered(new Cohort(5, 1), true);
    assertEquals(0.3 * caf, rule.aggregate(rows)[0], 1e-5);
  }

  @Test
  void moreThanFWorkersWhoSendHugeRowsInTurnDoNotSteerTheCorrection() {
    Anchored rule = new Anchored(COHORT, false);
    Random random = new Random(5);
    double sum = 0;
    for (int step = 0; step < 500; step++) {
      float[][] rows = noise(random);
      rows[step % 9][0] = 1e9f;
      sum += rule.aggregate(rows)[0];
    }
    // The honest mean has a standard error of 0.016
    assertEquals(0, sum / 500, 0.08, "seed 5");
  }

  @Test
  void theStateStaysFiniteWhenAllRowsAreHuge() {
    Anchored rule = afterSomeSteps(false);
    Random random = new Random(6);
    for (float scale : new float[] {0x1p57f, 0x1p63f, 0x1p100f, 0x1.3p125f, 0x1p-133f, 0, 1}) {
      float[][] rows = noise(random);
      for (float[] row : rows) {
        Vectors.scale(scale, row, row, 0, D);
      }
      assertTrue(Vectors.allFinite(rule.aggregate(rows)), "scale " + scale);
      assertTrue(rule.state().values().stream().allMatch(Vectors::allFinite), "scale " + scale);
    }
  }

  @Test
  void theCorrectionIsLimitedWhateverTheBalancesHold() {
    Anchored rule = new Anchored(COHORT, true);
    Map<String, float[]> state = afterSomeSteps(true).state();
    state.values().forEach(balance -> Arrays.fill(balance, 1e25f));
    rule.restore(state);
    float[][] rows = noise(new Random(7));
    float[] m = Rules.of("winsorize caf", 9, 2).aggregate(rows);
    double[] squares =
        Arrays.stream(rows).mapToDouble(row -> Vectors.squaredDistance(row, m)).sorted().toArray();
    double moved = Math.sqrt(Vectors.squaredDistance(rule.aggregate(rows), m));
    assertEquals(0.3, moved / Math.sqrt(squares[4]), 1e-5);
  }

  @Test
  void aSkippedStepChangesNoBalance() {
    Anchored rule = afterSomeSteps(true);
    Map<String, float[]> before = rule.state();
    float[][] few = Arrays.copyOf(noise(new Random(8)), 4);
    assertThrows(NotEnoughProposalsException.class, () -> rule.aggregate(few));
    before.forEach((name, balance) -> assertArrayEquals(balance, rule.state().get(name), name));
  }

  @Test
  void aRestoredRuleGoesOnWithTheSameBits() {
    Anchored rule = afterSomeSteps(true);
    Anchored restored = new Anchored(COHORT, true);
    restored.restore(rule.state());
    Random random = new Random(9);
    for (int step = 0; step < 3; step++) {
      float[][] rows = noise(random);
      assertArrayEquals(rule.aggregate(rows), restored.aggregate(rows));
    }
  }

  @Test
  void aWorkersSuccessorInheritsNoBalance() {
    Anchored rule = afterSomeSteps(true);
    rule.forget(4);
    assertEquals(8, rule.state().size());
    assertFalse(rule.state().containsKey("worker4"));
  }

  @Test
  void reportsTheInfluenceAndTheExclusionsOfItsChain() {
    float[][] rows = noise(new Random(10));
    Arrays.fill(rows[2], 100);
    rows[5][0] = Float.NaN;
    Aggregator chain = Rules.of("winsorize caf", 9, 2);
    Proposals expected = Proposals.of(rows);
    chain.aggregate(expected);
    Anchored rule = afterSomeSteps(true);
    Proposals proposals = Proposals.of(rows);
    rule.aggregate(proposals);
    assertArrayEquals(new int[] {5}, proposals.excludedWorkers());
    assertArrayEquals(
        expected.influence(chain).orElseThrow(), proposals.influence(rule).orElseThrow());
    assertEquals(expected.keptShare(chain), proposals.keptShare(rule));
  }

  @Test
  void countsABalanceForEachWorkerAndItsWorkingRows() {
    assertEquals(9, afterSomeSteps(false).state().size());
    assertEquals(40 + 1, new Anchored(COHORT, false).keptVectors(40));
    assertEquals(40 + 1 + 2 * 9, new Anchored(COHORT, true).keptVectors(40));
  }

  @Test
  void withoutLiarsItIsTheMeanAndKeepsNothing() {
    Anchored rule = new Anchored(new Cohort(3, 0), true);
    assertArrayEquals(new float[] {34}, rule.aggregate(new float[][] {{1}, {2}, {99}}), 1e-5f);
    assertEquals(Map.of(), rule.state());
  }
}
