package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.Lists;
import com.google.common.math.Stats;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.algorithms.Shuffles;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class GasTest extends AggregatorContract {
  GasTest() {
    super(
        "gas",
        "n >= 2f + 1",
        cohort -> new Gas(cohort, new Seed(1), REGISTRY, PluginSpec.of("median"), 7),
        0xc82139c9);
  }

  private static final PluginRegistry REGISTRY =
      PluginRegistry.load(List.of(Aggregator.KIND), List.of());

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return oracle(rows, f, Rows::median);
  }

  private static double[] oracle(double[][] rows, int f, ToDoubleFunction<double[]> ofSorted) {
    int n = rows.length;
    int d = rows[0].length;
    int[] order = IntStream.range(0, d).toArray();
    Shuffles.shuffle(order, 0, d, new Seed(1).derive("gas", 0).random());
    double[] scores = new double[n];
    for (List<Integer> piece : Lists.partition(Ints.asList(order), (d + 6) / 7)) {
      double[] centre =
          piece.stream()
              .mapToDouble(c -> ofSorted.applyAsDouble(Rows.sortedColumn(rows, c)))
              .toArray();
      Arrays.setAll(
          scores,
          i ->
              scores[i]
                  + Math.sqrt(
                      Rows.squaredDistance(
                          centre, piece.stream().mapToDouble(c -> rows[i][c]).toArray())));
    }
    return Rows.mean(
        IntStream.range(0, n)
            .boxed()
            .sorted(Comparator.comparingDouble(i -> scores[i]))
            .limit(n - f)
            .map(i -> rows[i])
            .toArray(double[][]::new));
  }

  @Test
  void leavesOutTheGreatestScore() {
    assertArrayEquals(
        new float[] {2, 1},
        Rules.of("gas,p:2", 5, 1).aggregate(Rows.parse("1 0; 2 1; 3 2; 2 1; 100 -1")));
  }

  @Test
  void refusesARuleWithAMemory() {
    assertEquals(
        "gas: needs a rule without a memory, got cclip",
        assertThrows(UserException.class, () -> Rules.of("gas,rule:cclip", 5, 1)).getMessage());
  }

  /**
   * For the average, seven pieces are gathered in three turns, or six in two and then a shorter
   * one. The other two rules run once.
   */
  @Test
  @Tag("gate")
  void longRowsGiveWhatTheOracleGives() {
    Map<String, ToDoubleFunction<double[]>> rules =
        Map.of(
            "median", Rows::median,
            "trimmed-mean", sorted -> Stats.meanOf(Arrays.copyOfRange(sorted, 3, 6)),
            "average", sorted -> Stats.meanOf(sorted));
    for (int d : new int[] {140_000, 140_003}) {
      float[][] rows = Rows.random(d, 9, d);
      rules.forEach((name, ofSorted) -> {
        float[] out = new float[d];
        new Gas(new Cohort(9, 3), new Seed(1), REGISTRY, PluginSpec.of(name), 7)
            .aggregate(Proposals.of(rows), out);
        assertArrayEquals(
            oracle(Rows.wide(rows), 3, ofSorted),
            Rows.wide(new float[][] {out})[0],
            1e-5,
            name + ", seed and d " + d);
      });
    }
  }

  @Test
  void takesRowsWithoutColumns() {
    assertEquals(0, Rules.of("gas,p:1", 3, 1).aggregate(new float[3][0]).length);
    assertEquals(0, Rules.of("gas,p:1,rule:average", 3, 1).aggregate(new float[3][0]).length);
  }

  /** Both numbers of pieces give pieces of three columns, but only the greater one is gathered. */
  @Test
  void gatheredPiecesGiveTheSame() {
    float[][] rows = Rows.random(5, 9, 10_000);
    rows[1][7] = Float.NaN;
    Arrays.fill(rows[2], -Float.MAX_VALUE);
    assertArrayEquals(
        Rules.of("gas,p:4096", 9, 4).aggregate(rows),
        Rules.of("gas,p:4097", 9, 4).aggregate(rows),
        "seed 5");
  }
}
