package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Floats;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class FoolsgoldTest extends AggregatorContract {
  FoolsgoldTest() {
    super("foolsgold", "n >= 2", cohort -> new Foolsgold(cohort, true), 0x2b15a07);
  }

  @Override
  protected boolean isRobust() {
    return false;
  }

  @Override
  protected boolean dependsOnRowsAlone() {
    return false;
  }

  @Override
  protected boolean isEquivariant() {
    return false;
  }

  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    int n = rows.length;
    double[][] c = new double[n][n];
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        c[i][j] = i == j ? 0 : Rows.cosine(rows[i], rows[j]);
      }
    }
    double[] v = Arrays.stream(c).mapToDouble(row -> Doubles.max(row) + 1e-5).toArray();
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < n; j++) {
        c[i][j] *= v[i] < v[j] ? v[i] / v[j] : 1;
      }
    }
    double[] s = Arrays.stream(c).mapToDouble(row -> 1 - Doubles.max(row)).toArray();
    return Rows.weighted(
        rows,
        Arrays.stream(s)
            .map(x -> x < 1e-12 ? 0 : Math.min(0.99, x / Doubles.max(s)))
            .map(x -> Math.max(0, Math.min(1, Math.log(x / (1 - x)) + 0.5)))
            .toArray());
  }

  @Test
  void silencesWorkersThatAreAlike() {
    assertArrayEquals(
        new float[] {.8f, .4f, 0},
        aggregate(new Cohort(4, 0), Rows.parse("1 0 0; .6 .8 0; 0 0 1; 0 .1 1")),
        1e-6f);
    assertArrayEquals(
        new float[] {5, 0}, aggregate(new Cohort(5, 0), Rows.parse("3 4; 4 3; 5 0; 0 5; 0 5")));
  }

  @Test
  void remembersSybilsThatNowDiffer() {
    Aggregator rule = build(new Cohort(3, 0));
    rule.aggregate(Rows.parse("1 0 0; 0 90 0; 0 90 0"));
    assertArrayEquals(new float[] {1, 0, 0}, rule.aggregate(Rows.parse("1 0 0; 0 1 0; 0 0 1")));
  }

  @Test
  void recognizesASybilWhoseTwinIsAbsent() {
    Aggregator rule = build(new Cohort(2, 0));
    rule.aggregate(Rows.parse("1 0 0; 0 9 0"));
    assertArrayEquals(
        new float[] {0, 0, 1},
        rule.aggregate(new Proposals(1, new int[] {2, 3}, Rows.parse("0 0 1; 0 9 0"))));
  }

  @Test
  void aWorkerThatHasLeftDoesNotTakeAllWeight() {
    Aggregator rule = build(new Cohort(3, 0));
    rule.aggregate(Rows.parse("9 1 0; 9 -1 0; 0 0 1"));
    assertArrayEquals(new float[] {9, 0, 0}, rule.aggregate(Rows.parse("9 1 0; 9 -1 0")));
  }

  @Test
  void keptProductsEqualThoseThatAResumeComputes() {
    SplittableRandom random = new SplittableRandom(1);
    Cohort cohort = new Cohort(6, 0);
    Foolsgold sampled = new Foolsgold(cohort, false);

    for (int step = 0; step < 20; step++) {
      int[] ids = random.ints(0, 6).distinct().limit(step % 7 == 0 ? 6 : 3).sorted().toArray();
      float[][] all = new float[6][9];
      for (int id : ids) {
        all[id] = Floats.toArray(random.doubles(9, -1, 1).boxed().toList());
      }
      Proposals some = Proposals.of(all).only(ids);
      Foolsgold resumed = new Foolsgold(cohort, false);
      resumed.restore(sampled.state());
      float[] result = sampled.aggregate(some);
      assertArrayEquals(result, resumed.aggregate(some), "seed 1");
    }
  }
}
