package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.graph.Traverser;
import com.google.common.math.Stats;
import com.google.common.primitives.Floats;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class FlameTest extends AggregatorContract {
  FlameTest() {
    super("flame", "n >= 2f + 1", cohort -> new Flame(cohort, new Seed(1), 0), 0xccc441b0);
  }

  @Override
  protected boolean movesWithRows() {
    return false;
  }

  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    int n = rows.length;
    double limit = Rows.median(Arrays.stream(rows).mapToDouble(Rows::norm).sorted().toArray());
    double[][] apart =
        Arrays.stream(rows)
            .map(a -> Arrays.stream(rows).mapToDouble(b -> 1 - Rows.cosine(a, b)).toArray())
            .toArray(double[][]::new);
    for (double reach : Arrays.stream(apart).flatMapToDouble(Arrays::stream).sorted().toArray()) {
      for (int first = 0; first < n; first++) {
        List<Integer> linked =
            ImmutableList.copyOf(
                Traverser.<Integer>forGraph(i ->
                        IntStream.range(0, n).filter(j -> apart[i][j] <= reach).boxed().toList())
                    .breadthFirst(first));
        if (2 * linked.size() > n) {
          return Rows.mean(
              linked.stream().map(i -> Rows.clipped(rows[i], limit)).toArray(double[][]::new));
        }
      }
    }
    throw new AssertionError();
  }

  @Test
  void averagesTheMajorityOfDirections() {
    // 0°, 10°, 25°, 90° and 180°
    assertArrayEquals(
        new float[] {.963705f, .198755f},
        aggregate(
            new Cohort(5, 2),
            Rows.parse("1 0; 1.9696155 .3472964; 2.7189234 1.2678548; 0 1; -1 0")),
        1e-6f);
  }

  @Test
  void noiseIsLambdaTimesTheMedianNorm() {
    float[] out = Rules.of("flame,lambda:0.01", 1, 0).aggregate(Rows.filled(10_000, 1));
    // Four standard errors
    assertEquals(1, Stats.of(Floats.asList(out)).populationStandardDeviation(), 0.03);
  }
}
