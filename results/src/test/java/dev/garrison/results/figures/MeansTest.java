package dev.garrison.results.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.jfree.data.xy.YIntervalSeries;
import org.junit.jupiter.api.Test;

class MeansTest {
  private static List<String> items(YIntervalSeries curve) {
    return IntStream.range(0, curve.getItemCount())
        .mapToObj(i ->
            "%s: %s in [%s, %s]"
                .formatted(
                    curve.getX(i),
                    curve.getYValue(i),
                    curve.getYLowValue(i),
                    curve.getYHighValue(i)))
        .toList();
  }

  @Test
  void aCurveHasMeanAndRangeOfEveryPlaceInOrder() {
    Means means = new Means();
    means.add(2, 5);
    means.add(1, 4);
    means.add(1, 1);
    means.add(1, 1);
    YIntervalSeries curve = means.curve("name", 1);
    assertEquals("name", curve.getKey());
    assertEquals(List.of("1.0: 2.0 in [1.0, 4.0]", "2.0: 5.0 in [5.0, 5.0]"), items(curve));
  }

  @Test
  void placesFarApartHaveAGapWithoutLineAndBand() {
    Means means = new Means();
    means.add(1, 1);
    means.add(1, 3);
    means.add(9, 4);
    assertEquals(
        List.of(
            "1.0: 2.0 in [1.0, 3.0]",
            "1.0: NaN in [2.0, 2.0]",
            "9.0: NaN in [4.0, 4.0]",
            "9.0: 4.0 in [4.0, 4.0]"),
        items(means.curve("name", 5)));
  }
}
