package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.primitives.Floats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class LargestValuesTest {
  @Property(tries = 300, seed = "20261120")
  void agreesWithAStableSort(@ForAll float[] values, @ForAll @IntRange(max = 30) int wanted) {
    float[] twice =
        Floats.concat(values, new float[] {Float.NaN, -0f, Float.NEGATIVE_INFINITY}, values);
    int k = Math.min(wanted, twice.length);
    List<Integer> found = new ArrayList<>();
    LargestValues.find(twice, k, found::add);
    assertEquals(
        IntStream.range(0, twice.length)
            .boxed()
            .sorted(Comparator.<Integer, Float>comparing(c -> Math.abs(twice[c])).reversed())
            .limit(k)
            .sorted()
            .toList(),
        found);
    float[] kept = new float[twice.length];
    found.forEach(c -> kept[c] = twice[c]);
    LargestValues.keep(twice, k);
    assertArrayEquals(kept, twice);
  }
}
