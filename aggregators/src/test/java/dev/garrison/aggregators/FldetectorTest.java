package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Maps;
import dev.garrison.aggregators.algorithms.GapStatistic;
import dev.garrison.aggregators.algorithms.HessianEstimate;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Cases by hand have six decimals. */
class FldetectorTest extends AggregatorContract {
  FldetectorTest() {
    super(
        "fldetector",
        "n >= 2f + 1",
        cohort ->
            new Fldetector(
                cohort, new Seed(1), REGISTRY, out -> {}, PluginSpec.of("median"), 10, 10, 50),
        0x3ef129c4);
  }

  private static final PluginRegistry REGISTRY =
      PluginRegistry.load(List.of(Aggregator.KIND), List.of());

  @Override
  protected boolean dependsOnRowsAlone() {
    return false;
  }

  @Override
  protected double[] oracle(double[][] rows, int f) {
    return IntStream.range(0, rows[0].length)
        .mapToDouble(c -> Rows.median(Rows.sortedColumn(rows, c)))
        .toArray();
  }

  @Test
  void theEstimateIsThatOfBfgs() {
    float[] out = new float[3];
    HessianEstimate estimate = new HessianEstimate();
    estimate.multiply(List.of(Rows.parse("1 0 0; 2 1 0")), new float[] {1, 1, 1}, out);
    assertArrayEquals(new float[] {3, 3.5f, 2}, out);
    float[][] pairs = Rows.parse("1 0 0; 2 1 0; 1 2 3; 4 5 9");
    estimate.multiply(List.of(pairs), pairs[2], out);
    assertArrayEquals(pairs[3], out, 1e-6f, "the secant equation");
    estimate.multiply(List.of(Rows.parse("0 0 0; 2 1 0")), pairs[2], out);
    assertArrayEquals(new float[3], out);
  }

  @Test
  void theGapTellsTwoClustersFromOne() {
    assertEquals(
        9,
        GapStatistic.upperCluster(
            new double[] {1, 9.1, 1.1, 1.2, 0.9, 1, 9}, new SplittableRandom(1)));
    assertEquals(
        Double.POSITIVE_INFINITY,
        GapStatistic.upperCluster(new double[] {1, 2, 3, 4, 5, 6, 7}, new SplittableRandom(1)));
  }

  @Test
  void findsWorkersThatFollowNoLossOnceItHasWarmedUp() {
    float[] model = Rows.filled(20, 5);
    Aggregator rule =
        new Fldetector(
            new Cohort(11, 2),
            new Seed(1),
            REGISTRY,
            out -> System.arraycopy(model, 0, out, 0, 20),
            PluginSpec.of("median"),
            3,
            2,
            2);
    for (int step = 0; step < 9; step++) {
      float[][] rows = Rows.random(0, 11, 20);
      System.arraycopy(Rows.random(step + 1, 2, 20), 0, rows, 4, 2);
      for (float[] row : rows) {
        Vectors.axpy(1, model, row);
      }
      Proposals proposals = new Proposals(step, IntStream.range(0, 11).toArray(), rows);
      Vectors.axpy(-0.3f, rule.aggregate(proposals), model);
      assertArrayEquals(
          step < 5 ? new int[0] : new int[] {4, 5}, proposals.excludedWorkers(), "step " + step);
    }
  }

  @Test
  void neverReusesTheVectorsOfACheckpoint() {
    Fldetector rule = (Fldetector) build(new Cohort(7, 1));
    for (int step = 0; step < 3; step++) {
      rule.aggregate(Rows.random(step, 7, 40));
    }
    Map<String, float[]> saved = rule.state();
    Map<String, float[]> copies = Map.copyOf(Maps.transformValues(saved, float[]::clone));
    for (int step = 3; step < 30; step++) {
      rule.aggregate(Rows.random(step, 7, 40));
    }
    assertTrue(copies.containsKey("history5"));
    copies.forEach((name, copy) -> assertArrayEquals(copy, saved.get(name), name));
  }

  @Test
  void keptProductsGiveTheBitsOfFreshOnesWhileArraysAreReused() {
    int d = 5000;
    HessianEstimate estimate = new HessianEstimate();
    List<float[]> vectors = new ArrayList<>(List.of(Rows.random(0, 7, d)));
    float[] kept = new float[d];
    float[] fresh = new float[d];
    for (int step = 1; step < 9; step++) {
      estimate.multiply(vectors.subList(0, 6), vectors.get(6), kept);
      new HessianEstimate().multiply(vectors.subList(0, 6), vectors.get(6), fresh);
      assertArrayEquals(fresh, kept, "step " + step);
      for (float[] next : Rows.random(step, 2, d)) {
        float[] oldest = vectors.remove(0);
        estimate.forget(oldest);
        System.arraycopy(next, 0, oldest, 0, d);
        vectors.add(oldest);
      }
    }
  }

  @Test
  void aLongRunHasTheScoresOfOneThatIsRestoredAtEveryStep() {
    float[][] model = new float[1][];
    Supplier<Fldetector> rules =
        () ->
            new Fldetector(
                new Cohort(7, 1),
                new Seed(1),
                REGISTRY,
                out -> System.arraycopy(model[0], 0, out, 0, 20),
                PluginSpec.of("median"),
                12,
                2,
                2);
    Fldetector whole = rules.get();
    Map<String, float[]> state = Map.of();
    for (int step = 0; step < 12; step++) {
      model[0] = Rows.random(100 + step, 1, 20)[0];
      Fldetector restored = rules.get();
      restored.restore(state);
      restored.aggregate(Rows.random(step, 7, 20));
      state = restored.state();
      whole.aggregate(Rows.random(step, 7, 20));
    }
    state.forEach((name, values) -> assertArrayEquals(values, whole.state().get(name), name));
  }
}
