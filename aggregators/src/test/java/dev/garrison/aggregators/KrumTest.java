package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class KrumTest extends AggregatorContract {
  KrumTest() {
    super("krum", "n >= 2f + 3", Krum::new, 0xd600bde1);
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return rows[KrumOracle.ranking(rows, rows.length - f - 2)[0]];
  }

  @Test
  void choosesTheRowInTheThickOfTheOthers() {
    // Three neighbours count. Scores: 0 → 105, 1 → 83, 2 → 69, 10 → 245, far, far
    float[][] rows = {{0}, {1}, {2}, {10}, {30}, {60}};
    Proposals proposals = Proposals.of(rows);
    float[] out = new float[1];
    new Krum(new Cohort(6, 1)).aggregate(proposals, out);
    assertArrayEquals(new float[] {2}, out);
    assertArrayEquals(new int[] {0, 1, 3, 4, 5}, proposals.excludedWorkers());
  }

  @Test
  void ofEqualScoresTakesTheLowestWorker() {
    float[][] rows = {{4, 0}, {0, 0}, {0, 0}, {4, 0}, {2, 9}};
    float[] out = new float[2];
    Proposals proposals = new Proposals(0, new int[] {3, 5, 6, 8, 9}, rows);
    new Krum(new Cohort(5, 0)).aggregate(proposals, out);
    assertArrayEquals(rows[0], out);
    assertArrayEquals(new int[] {5, 6, 8, 9}, proposals.excludedWorkers());
  }

  @Test
  void aRowThatIsNotFiniteSpendsOneOfTheF() {
    // Without the NaN row f is 0 and n is 5: three neighbours count
    float[][] rows = {{Float.NaN}, {0}, {1}, {2}, {4}, {8}};
    float[] out = new float[1];
    new Krum(new Cohort(6, 1)).aggregate(Proposals.of(rows), out);
    // Scores: 0 → 21, 1 → 11, 2 → 9, 4 → 29
    assertArrayEquals(new float[] {2}, out);
  }

  @Test
  void skipsTheStepIfTooFewRowsAreFinite() {
    float[] nan = {Float.NaN};
    Aggregator krum = new Krum(new Cohort(5, 1));
    Proposals proposals =
        Proposals.of(nan, nan.clone(), nan.clone(), new float[] {1}, new float[] {2});
    Exception e =
        assertThrows(
            NotEnoughProposalsException.class, () -> krum.aggregate(proposals, new float[1]));
    assertEquals("krum: needs n >= 2f + 3, got n=2 usable proposals, f=0", e.getMessage());
    assertArrayEquals(new int[] {0, 1, 2}, proposals.excludedWorkers());
  }

  @Test
  void rowsTooFarApartForAFloatAreInfinitelyFar() {
    float max = Float.MAX_VALUE;
    float[] out =
        aggregate(
            new Cohort(5, 1),
            new float[] {max},
            new float[] {1},
            new float[] {2},
            new float[] {3},
            new float[] {4});
    assertArrayEquals(new float[] {2}, out);
  }
}
