package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CenteredClippingTest extends AggregatorContract implements WeightedContract {
  CenteredClippingTest() {
    super(
        "centered-clipping",
        "n >= 2f + 1",
        cohort -> new CenteredClipping(cohort, Weights.equal(), TAU, 2),
        0x5729b2d4);
  }

  @Override
  public Aggregator build(Cohort cohort, Weights weights) {
    return new CenteredClipping(cohort, weights, TAU, 2);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[] centre = new double[rows[0].length];
    for (int iteration = 0; iteration < 2; iteration++) {
      double[] next = centre.clone();
      for (double[] row : rows) {
        double factor = Math.min(1, TAU / Math.sqrt(Rows.squaredDistance(row, centre)));
        for (int c = 0; c < next.length; c++) {
          next[c] += factor * (row[c] - centre[c]) / rows.length;
        }
      }
      centre = next;
    }
    return centre;
  }

  /** In the contract's cases clips long rows and lets short ones through. */
  private static final double TAU = 10;

  /** It remembers, and its threshold is a length. */
  @Override
  protected boolean dependsOnRowsAlone() {
    return false;
  }

  /** It starts from zero. */
  @Override
  protected boolean movesWithRows() {
    return false;
  }

  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  /** Weights and their products are rounded to float, for values up to 8. */
  private static final float ROUNDED = (float) (8 * 4 * ROUNDING);

  private static float[] step(Aggregator rule, float[]... rows) {
    float[] out = new float[rows[0].length];
    rule.aggregate(Proposals.of(rows), out);
    return out;
  }

  @Test
  void clipsEachDifferenceToTheLastOutput() {
    CenteredClipping rule = new CenteredClipping(new Cohort(4, 1), Weights.equal(), 5, 1);
    float[][] rows = {{3, 4}, {-1, 0}, {0, 30}, {30, 40}};
    // From (0, 0): (3, 4) + (−1, 0) + (0, 5) + (3, 4), over 4
    assertArrayEquals(new float[] {1.25f, 3.25f}, step(rule, rows), ROUNDED);
    // Then differences of (8, 0), (0, −1), (0, 2), (−6, 0) to the last output
    rows = new float[][] {{9.25f, 3.25f}, {1.25f, 2.25f}, {1.25f, 5.25f}, {-4.75f, 3.25f}};
    assertArrayEquals(new float[] {1.25f, 3.5f}, step(rule, rows), 2 * ROUNDED);
  }

  @Test
  void iteratesAsOftenAsAsked() {
    float[][] rows = Rows.random(81, 9, 300);
    Aggregator thrice = new CenteredClipping(new Cohort(9, 2), Weights.equal(), 2, 3);
    Aggregator once = new CenteredClipping(new Cohort(9, 2), Weights.equal(), 2, 1);
    float[] out = step(thrice, rows);
    step(once, rows);
    step(once, rows);
    assertArrayEquals(step(once, rows), out, "seed 81");
  }

  @Test
  void goesOnFromARestoredState() {
    Cohort cohort = new Cohort(9, 2);
    CenteredClipping rule = new CenteredClipping(cohort, Weights.equal(), 2, 1);
    step(rule, Rows.random(82, 9, 300));
    Map<String, float[]> state = rule.state();
    float[] kept = state.get("centre").clone();
    CenteredClipping resumed = new CenteredClipping(cohort, Weights.equal(), 2, 1);
    resumed.restore(Map.of("centre", kept.clone()));
    for (int seed = 83; seed < 87; seed++) {
      float[][] rows = Rows.random(seed, 9, 300);
      assertArrayEquals(step(rule, rows), step(resumed, rows), "seed " + seed);
    }
    assertArrayEquals(kept, state.get("centre"), "a state that was given away was written to");
    assertEquals(1, state.size());
  }

  @Test
  void hasAStateBeforeItsFirstStep() {
    Cohort cohort = new Cohort(9, 2);
    CenteredClipping resumed = new CenteredClipping(cohort, Weights.equal(), 2, 1);
    resumed.restore(new CenteredClipping(cohort, Weights.equal(), 2, 1).state());
    float[][] rows = Rows.random(88, 9, 300);
    assertArrayEquals(
        step(new CenteredClipping(cohort, Weights.equal(), 2, 1), rows), step(resumed, rows));
  }

  @Test
  void keepsItsCentreOverAStepThatIsSkipped() {
    CenteredClipping rule = new CenteredClipping(new Cohort(3, 1), Weights.equal(), 5, 1);
    float[] first = step(rule, new float[] {1}, new float[] {2}, new float[] {3});
    float[] nan = {Float.NaN};
    assertThrows(
        NotEnoughProposalsException.class, () -> step(rule, nan, nan.clone(), nan.clone()));
    assertArrayEquals(first, rule.state().get("centre"));
  }

  @Test
  void strayRowsDoNotMoveItFurtherThanTheirShare() {
    CenteredClipping rule = new CenteredClipping(new Cohort(5, 2), Weights.equal(), 1, 1);
    float[] huge = Rows.filled(10_000, Float.MAX_VALUE);
    float[] zero = new float[10_000];
    float[] out = step(rule, zero, huge, zero.clone(), huge.clone(), zero.clone());
    double norm = Math.sqrt(Arrays.stream(Rows.wide(new float[][] {out})[0]).map(x -> x * x).sum());
    // Two rows of five, each clipped to 1; rounded at each coordinate
    assertEquals(0.4, norm, 1e-6);
  }

  @Test
  void mistakesAreExplained() {
    Cohort cohort = new Cohort(5, 2);
    Exception tau =
        assertThrows(
            IllegalArgumentException.class,
            () -> new CenteredClipping(cohort, Weights.equal(), 0, 1));
    assertEquals("centered-clipping: needs tau > 0, got 0.0", tau.getMessage());
    CenteredClipping rule = new CenteredClipping(cohort, Weights.equal(), 1, 1);
    Exception state = assertThrows(IllegalArgumentException.class, () -> rule.restore(Map.of()));
    assertEquals("centered-clipping: state has no \"centre\"", state.getMessage());
    rule.restore(Map.of("centre", new float[3]));
    Exception length =
        assertThrows(IllegalArgumentException.class, () -> step(rule, Rows.random(1, 5, 4)));
    assertEquals("centered-clipping: expected proposals of length 3, got 4", length.getMessage());
  }

  @Test
  void countsEachDifferenceAsItsWeightSays() {
    CenteredClipping rule = new CenteredClipping(new Cohort(3, 0), Weights.of(2, 5, 1), 1, 1);
    // 2 (0.6, 0.8) + 5 (0, 1) + (0, −1), over 8
    float[][] rows = {{3, 4}, {0, 1}, {0, -10}};
    assertArrayEquals(new float[] {0.15f, 0.7f}, step(rule, rows), ROUNDED);
  }
}
