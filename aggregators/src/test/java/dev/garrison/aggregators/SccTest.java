package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class SccTest extends AggregatorContract {
  SccTest() {
    super("scc", "n >= 2f + 1", cohort -> new Scc(cohort, new Seed(1), 1, 3, false), 0xff3a1613);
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
  protected boolean isSymmetric() {
    return false;
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    int n = rows.length;
    double[] v = new double[rows[0].length];
    for (int[] bucket :
        new Scc(new Cohort(n, f), new Seed(1), 1, 3, false)
            .deal(IntStream.range(0, n).toArray(), true, 0)) {
      double[] move =
          Rows.mean(
              IntStream.of(bucket)
                  .mapToObj(i ->
                      Rows.clipped(
                          IntStream.range(0, v.length)
                              .mapToDouble(c -> rows[i][c] - v[c])
                              .toArray(),
                          1))
                  .toArray(double[][]::new));
      Arrays.setAll(v, c -> v[c] + move[c]);
    }
    return v;
  }

  @Test
  void dealsOneOfEachRunToEachBucket() {
    int[][] buckets =
        new Scc(new Cohort(7, 0), new Seed(1), 1, 3, false)
            .deal(new int[] {10, 11, 12, 20, 21, 30, 31}, false, 0);
    assertEquals(
        "[[1, 2, 3], [1, 2, 3], [1]]",
        Arrays.stream(buckets)
            .map(bucket -> IntStream.of(bucket).map(id -> id / 10).boxed().toList())
            .toList()
            .toString());
    assertEquals(7, Arrays.stream(buckets).flatMapToInt(IntStream::of).distinct().count());
  }

  @Test
  void movesTheCentreAfterEachBucket() {
    Scc rule = new Scc(new Cohort(4, 1), new Seed(1), 1, 2, false);
    rule.restore(Map.of("worker0", new float[] {1, 0}));
    long unshuffled =
        LongStream.range(0, 99)
            .filter(step ->
                Arrays.equals(rule.deal(new int[] {2, 1, 3, 0}, false, step)[0], new int[] {2, 3}))
            .findFirst()
            .orElseThrow();
    assertArrayEquals(
        new float[] {.591886f, .724342f},
        rule.aggregate(
            new Proposals(unshuffled, new int[] {0, 1, 2, 3}, Rows.parse("1 0; 0 2; -3 0; 1 1"))),
        1e-6f);
  }

  @Test
  void clipsTheMeanOfABucketIfAsked() {
    assertArrayEquals(
        new float[] {.6f, .8f},
        Rules.of("scc,tau:1,average:true", 3, 1).aggregate(Rows.parse("9 0; 0 12; 0 0")),
        1e-6f);
  }
}
