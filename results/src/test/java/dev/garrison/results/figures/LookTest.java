package dev.garrison.results.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LookTest {
  private static long different(int curves, IntFunction<Object> part) {
    return IntStream.range(0, curves).mapToObj(part).distinct().count();
  }

  @Test
  void theFirstCurvesDifferInColourDashesAndMarkers() {
    assertEquals(7, different(7, Look::colour));
    assertEquals(7, different(7, Look::line));
    assertEquals(6, different(6, Look::marker));
  }

  @Test
  void noTwoOfManyCurvesLookTheSame() {
    assertEquals(49, different(49, i -> List.of(Look.colour(i), Look.line(i))));
  }
}
