package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Finds a rule that keeps its caller's arrays, by overwriting them after each call. */
final class KeptArrays {
  private static final int STEPS = 6;
  private static final int DIMENSION = 40;

  private KeptArrays() {}

  static void assertNone(Supplier<Aggregator> factory, int n) {
    assertArrayEquals(
        results(factory.get(), n, false),
        results(factory.get(), n, true),
        "the results change if the caller reuses its arrays; clone() a row or an output before keeping it, and keep nothing in static fields");
  }

  private static float[][] results(Aggregator rule, int n, boolean overwrites) {
    float[][] results = new float[STEPS][];
    for (int step = 0; step < STEPS; step++) {
      float[][] rows = Rows.random(step, n, DIMENSION);
      float[] out = rule.aggregate(new Proposals(step, IntStream.range(0, n).toArray(), rows));
      results[step] = out.clone();
      if (overwrites) {
        Arrays.fill(out, 0);
        Arrays.stream(rows).forEach(row -> Arrays.fill(row, 0));
      }
    }
    return results;
  }
}
