package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EstimateTest {
  /** The expected bounds are SciPy's, rounded to four places. */
  @ParameterizedTest
  @CsvSource({"38, 41, 0.8057, 0.9748", "0, 10, 0, 0.2775", "1, 1, 0.2065, 1"})
  void aShareHasWilsonsInterval(int hits, int count, double low, double high) {
    Estimate share = Estimate.ofShare(hits, count);
    assertEquals(low, share.low(), 5e-5);
    assertEquals(high, share.high(), 5e-5);
  }

  /** Half of 100 errors are 2, so a resample has 40 to 60 of them in 95% of the cases. */
  @Test
  void theBootstrapFollowsTheBinomialQuantiles() {
    Estimate error =
        Estimate.ofErrors(IntStream.range(0, 100).mapToDouble(i -> 2.0 * (i % 2)).toArray());
    assertEquals(Math.sqrt(2), error.value());
    // The tolerance is one error more or less
    assertEquals(2 * Math.sqrt(0.4), error.low(), 0.017);
    assertEquals(2 * Math.sqrt(0.6), error.high(), 0.017);
  }
}
