package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NnmTest extends PreAggregatorContract {
  NnmTest() {
    super(Nnm::new, 0xdc909bf6);
  }

  @Override
  protected double[][] oracle(double[][] rows, int f, long step) {
    return Arrays.stream(rows)
        .map(row ->
            Rows.mean(
                Arrays.stream(rows)
                    .sorted(Comparator.comparingDouble(x -> Rows.squaredDistance(row, x)))
                    .limit(rows.length - f)
                    .toArray(double[][]::new)))
        .toArray(double[][]::new);
  }

  private static float[][] mix(int f, float... values) {
    float[][] rows = new float[values.length][];
    Arrays.setAll(rows, i -> new float[] {values[i]});
    return new Nnm(new Cohort(values.length, f)).apply(Proposals.of(rows)).rows();
  }

  @Test
  void everyRowBecomesTheMeanOfItsNearestOnes() {
    // Of 0, 1, 3, 9: {0, 1, 3}, {1, 0, 3}, {3, 1, 0}, {9, 3, 1}
    float[][] expected = {{4 / 3f}, {4 / 3f}, {4 / 3f}, {13 / 3f}};
    assertArrayEquals(expected, mix(1, 0, 1, 3, 9));
    assertArrayEquals(new float[][] {{0.5f}, {0.5f}, {2}, {6}}, mix(2, 0, 1, 3, 9));
  }

  @Test
  void ofEquallyNearRowsTakesTheLowestWorkers() {
    // 2 is as near to 1 as to 3
    assertArrayEquals(new float[][] {{1.5f}, {1.5f}, {2.5f}}, mix(1, 2, 1, 3));
  }

  @Test
  void aRowIsItsOwnNeighbourWhateverCopiesThereAre() {
    float[][] rows = {{5}, {5}, {5}, {1}};
    Nnm alone = new Nnm(new Cohort(4, 3));
    assertArrayEquals(rows, alone.apply(Proposals.of(rows)).rows());
  }

  @Test
  void aRowThatIsNotFiniteSpendsOneOfTheF() {
    float nan = Float.NaN;
    float[][] mixed = mix(1, 0, nan, 3, 9);
    assertArrayEquals(new float[][] {{4}, {nan}, {4}, {4}}, mixed);
  }

  @Test
  void rowsInfinitelyFarApartKeepToThemselvesAndTheLowestWorkers() {
    int d = 5000;
    float[] up = Rows.filled(d, Float.MAX_VALUE);
    float[] down = Rows.filled(d, -Float.MAX_VALUE);
    float[][] mixed = new Nnm(new Cohort(4, 2)).apply(Proposals.of(up, down, down, up)).rows();
    assertArrayEquals(new float[][] {up, down, down, up}, mixed);
  }

  @Test
  void mixesIntoRowsOfItsOwn() {
    Nnm nnm = new Nnm(new Cohort(3, 1));
    Proposals proposals = Proposals.of(Rows.random(31, 3, 10));
    float[][] first = nnm.apply(proposals).rows();
    float[][] second = nnm.apply(proposals).rows();
    IntStream.range(0, 3).forEach(i -> assertSame(first[i], second[i]));
  }

  @Test
  void refusesToMixNothing() {
    Cohort cohort = new Cohort(2, 2);
    Exception e = assertThrows(IllegalArgumentException.class, () -> new Nnm(cohort));
    assertEquals("nnm: needs n >= f + 1, got n=2, f=2", e.getMessage());
    Nnm nnm = new Nnm(new Cohort(5, 2));
    Proposals few = Proposals.of(new float[2], new float[2]);
    Exception step = assertThrows(NotEnoughProposalsException.class, () -> nnm.apply(few));
    assertEquals("nnm: needs n >= f + 1, got n=2 usable proposals, f=2", step.getMessage());
  }
}
