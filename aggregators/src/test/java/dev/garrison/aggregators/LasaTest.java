package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.google.common.math.Quantiles;
import com.google.common.math.Stats;
import dev.garrison.core.ParameterRanges;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class LasaTest extends AggregatorContract {
  LasaTest() {
    super(
        "lasa",
        "n >= 2f + 1",
        cohort -> new Lasa(cohort, ParameterRanges.whole(), 0.3, 1, 1, Lasa.Averaged.CLIPPED),
        0xbe1dd1ea);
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
    double limit = Arrays.stream(rows).mapToDouble(Rows::norm).sorted().toArray()[(n - 1) / 2];
    double[][] clipped =
        Arrays.stream(rows).map(row -> Rows.clipped(row, limit)).toArray(double[][]::new);
    List<double[]> large =
        Arrays.stream(clipped)
            .map(row ->
                Arrays.stream(row)
                    .boxed()
                    .sorted(Comparator.comparingDouble(Math::abs))
                    .skip((int) (0.3 * row.length))
                    .mapToDouble(x -> x)
                    .toArray())
            .toList();
    double[] norms = large.stream().mapToDouble(Rows::norm).toArray();
    double[] signs =
        large.stream()
            .mapToDouble(row -> (1 + Arrays.stream(row).map(Math::signum).sum() / row.length) / 2)
            .toArray();
    double[][] kept =
        IntStream.range(0, n)
            .filter(i -> isUsual(norms, i) && isUsual(signs, i))
            .mapToObj(i -> clipped[i])
            .toArray(double[][]::new);
    return Rows.mean(kept.length == 0 ? clipped : kept);
  }

  private static boolean isUsual(double[] values, int i) {
    double sigma = Stats.of(values).populationStandardDeviation();
    return sigma < 1e-12
        || Math.abs(values[i] - Quantiles.median().compute(values)) / sigma < 1 - 1e-9;
  }

  @Test
  void filtersEachWeightByItself() {
    Lasa rule =
        new Lasa(
            new Cohort(5, 1),
            d ->
                List.of(new ParameterRanges.Span(0, 2, true), new ParameterRanges.Span(2, 4, true)),
            0,
            1,
            1,
            Lasa.Averaged.CLIPPED);
    assertArrayEquals(
        new float[] {1.5f, 1.5f, 4 / 3f, 5 / 3f},
        rule.aggregate(Rows.parse("1 1 2 2; 1 2 2 1; 2 1 1 2; 1 1 1 2; -9 -9 -9 9")),
        1e-6f);
  }

  @Test
  void biasesAreNotSparsified() {
    Lasa rule =
        new Lasa(
            new Cohort(1, 0),
            d ->
                List.of(
                    new ParameterRanges.Span(0, 2, true), new ParameterRanges.Span(2, 3, false)),
            0.5,
            1,
            1,
            Lasa.Averaged.SPARSE);
    assertArrayEquals(new float[] {0, -3, 1}, rule.aggregate(Rows.parse("2 -3 1")));
  }
}
