package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.ParameterRanges.Span;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("gate")
class SparseLayersTest {
  private static final int D = 50_001;
  private static final List<Span> SPANS =
      List.of(
          new Span(0, 3, true),
          new Span(3, 30_007, true),
          new Span(30_007, 32_000, false),
          new Span(32_000, 32_000, true),
          new Span(32_000, D - 1, true),
          new Span(D - 1, D, false));

  @ParameterizedTest
  @EnumSource(names = {"NORMAL", "HALF_ZEROS", "RISING", "SIGNS", "ROUNDED"})
  void agreesWithSortingAndCounting(LongRows kind) {
    float[] row = kind.row(11, D);
    int[] droppable =
        IntStream.of(LargestValuesTest.byFallingSize(row))
            .filter(c -> SPANS.stream().anyMatch(s -> s.matrix() && s.from() <= c && c < s.to()))
            .toArray();
    SparseLayers sparse = new SparseLayers();
    for (double sparsity : new double[] {0, 0.3, 0.9, 1}) {
      String what = "seed 11, sparsity " + sparsity;
      float[] expected = row.clone();
      for (int k = 1; k <= (int) (sparsity * droppable.length); k++) {
        expected[droppable[droppable.length - k]] = 0;
      }
      float[] copy = new float[D];
      Arrays.fill(copy, Float.NaN);
      SparseLayers.Layer[] layers = sparse.measure(row, SPANS, sparsity, copy);
      assertArrayEquals(expected, copy, 0, what);
      assertArrayEquals(layers, sparse.measure(row, SPANS, sparsity, null), what);
      for (int s = 0; s < layers.length; s++) {
        Span span = SPANS.get(s);
        double[] left =
            IntStream.range(span.from(), span.to()).mapToDouble(c -> expected[c]).toArray();
        double squared = Arrays.stream(left).map(x -> x * x).sum();
        // Two orders of a sum in double; a sum in float would be off by about 1e-7
        assertEquals(squared, layers[s].squared(), 1e-13 * squared, what);
        assertEquals(Arrays.stream(left).filter(x -> x > 0).count(), layers[s].positive(), what);
        assertEquals(Arrays.stream(left).filter(x -> x != 0).count(), layers[s].signed(), what);
      }
    }
  }
}
