package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CoordinateWiseTest {
  private static final int N = 11;
  private static final int F = 2;

  /** Some columns in another order. */
  private static float[] some(float[] row) {
    return new float[] {row[5], row[0], row[30]};
  }

  private static void assertCommutes(String name, Supplier<Aggregator> rule) {
    for (int seed = 0; seed < 10; seed++) {
      float[][] rows = Rows.random(seed, N, 40);
      float[][] fewer = Arrays.stream(rows).map(CoordinateWiseTest::some).toArray(float[][]::new);
      assertArrayEquals(
          some(rule.get().aggregate(rows)), rule.get().aggregate(fewer), name + ", seed " + seed);
    }
  }

  @Test
  void everyRuleThatPromisesItNeedsNoOtherColumn() {
    Bindings host = HostBindings.of(N, new Cohort(N, F));
    List<String> checked = new ArrayList<>();
    try (PluginRegistry registry = PluginRegistry.load(List.of(Aggregator.KIND), List.of())) {
      for (PluginSpec spec : BitsOfEveryPlugin.specs(registry, Aggregator.KIND)) {
        Supplier<Aggregator> rule = () -> registry.create(Aggregator.KIND, spec, host);
        if (Pipeline.endsCoordinateWise(rule.get())) {
          assertCommutes(spec.toString(), rule);
          checked.add(spec.name());
        }
      }
    }
    assertEquals(5, checked.stream().distinct().count(), checked.toString());
  }

  @Test
  void krumNeedsTheOtherColumns() {
    assertThrows(AssertionError.class, () -> assertCommutes("krum", () -> Rules.of("krum", N, F)));
  }

  @Test
  void allBeforeTheRuleMustCommuteWithRotations() {
    assertTrue(Pipeline.endsCoordinateWise(Rules.of("clipping nnm median", N, F)));
    assertFalse(Pipeline.endsCoordinateWise(Rules.of("nnm krum", N, F)));
    assertFalse(
        Pipeline.endsCoordinateWise(new Pipeline(List.of(rows -> rows), Rules.of("median", N, F))));
  }
}
