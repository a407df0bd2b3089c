package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.aggregators.algorithms.ColumnSample;
import dev.garrison.aggregators.algorithms.TwoMeans;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignguardTest extends AggregatorContract {
  SignguardTest() {
    super("signguard", "n >= 2f + 1", cohort -> new Signguard(cohort, SEED), 0xc3b6f296);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double median =
        Rows.median(Arrays.stream(rows).mapToDouble(SignguardTest::norm).sorted().toArray());
    int d = rows[0].length;
    int[] columns =
        new ColumnSample().draw(SEED.derive("signguard", 0).random(), d, (int) Math.ceil(d / 10.0));
    double[][] shares = new double[rows.length][3];
    for (int i = 0; i < rows.length; i++) {
      for (int c : columns) {
        shares[i][1 - (int) Math.signum(rows[i][c])]++;
      }
      shares[i] = Arrays.stream(shares[i]).map(count -> count / columns.length).toArray();
    }
    boolean[] usual = TwoMeans.majority(shares);
    List<double[]> kept = new ArrayList<>();
    for (int i = 0; i < rows.length; i++) {
      double norm = norm(rows[i]);
      if (usual[i] && norm >= 0.1 * median && norm <= 3 * median) {
        double factor = Math.min(1, median / norm);
        kept.add(Arrays.stream(rows[i]).map(x -> x * factor).toArray());
      }
    }
    return Rows.mean(kept.toArray(double[][]::new));
  }

  private static final Seed SEED = new Seed(21);

  /** Signs and norms tell where zero is. */
  @Override
  protected boolean movesWithRows() {
    return false;
  }

  /** Shares of few coordinates are often equal, and then the order decides. */
  @Override
  protected boolean isSymmetric() {
    return false;
  }

  private static double norm(double[] row) {
    return Math.sqrt(Rows.squaredDistance(row, new double[row.length]));
  }

  private static float[][] rows(float... values) {
    float[][] rows = new float[values.length][];
    for (int i = 0; i < values.length; i++) {
      rows[i] = Rows.filled(20, values[i]);
    }
    return rows;
  }

  @Test
  void leavesOutOtherSignsAndOtherNormsAndClipsTheRest() {
    Proposals proposals = Proposals.of(rows(1, 2, -1, 0.05f, 4, 1.5f, 1));
    float[] out = new float[20];
    new Signguard(new Cohort(7, 3), SEED).aggregate(proposals, out);
    // The median is 1: 0.05 is too short, 4 too long, −1 of another sign; 2 and 1.5 are clipped
    assertArrayEquals(new int[] {2, 3, 4}, proposals.excludedWorkers());
    assertArrayEquals(Rows.filled(20, 1), out, 1e-6f);
  }

  @Test
  void theDirectionOfTheSignsIsWhatTheMajoritySays() {
    float[] out = aggregate(new Cohort(5, 2), rows(-1, 1, -1, 1, -1));
    assertArrayEquals(Rows.filled(20, -1), out, 1e-6f);
  }

  @Test
  void zerosAreASignOfTheirOwn() {
    float[][] rows = rows(1, 1, 1, 1, 1);
    // As long as the others, but nearly everywhere zero
    rows[2] = new float[20];
    rows[2][0] = (float) Math.sqrt(20);
    Proposals proposals = Proposals.of(rows);
    new Signguard(new Cohort(5, 2), SEED).aggregate(proposals, new float[20]);
    assertArrayEquals(new int[] {2}, proposals.excludedWorkers());
  }

  @Test
  void skipsTheStepIfNoRowPasses() {
    // Four positive rows, of which two are too short and two too long
    float[][] rows = rows(0.001f, -1, -1, 9, 0.002f, -1, 9);
    Proposals proposals = Proposals.of(rows);
    Exception e =
        assertThrows(
            NotEnoughProposalsException.class,
            () -> new Signguard(new Cohort(7, 3), SEED).aggregate(proposals, new float[20]));
    assertEquals("signguard: no proposal has both usual norm and usual signs, n=7", e.getMessage());
    assertArrayEquals(new int[] {0, 1, 2, 3, 4, 5, 6}, proposals.excludedWorkers());
  }
}
