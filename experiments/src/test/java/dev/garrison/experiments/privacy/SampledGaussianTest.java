package dev.garrison.experiments.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SampledGaussianTest {
  @Test
  @Tag("gate")
  void epsilonLiesBetweenTheTwoAccountantsOfDpAccounting() throws IOException {
    List<String> lines = Resources.readLines(Resources.getResource("privacy/epsilons.csv"), UTF_8);
    assertEquals(201, lines.size());
    for (String line : lines.subList(1, lines.size())) {
      double[] row =
          Splitter.on(',').splitToStream(line).mapToDouble(Double::parseDouble).toArray();
      double epsilon = new SampledGaussian(row[0], row[1]).epsilon((long) row[2], row[3]);
      // The file has nine digits
      assertTrue(row[5] <= epsilon && epsilon <= row[4] * (1 + 1e-6), line + " gave " + epsilon);
    }
  }

  @Test
  @Tag("gate")
  void theIntegralEqualsTheBinomialSumUpToTheBounds() {
    for (double q : new double[] {1e-6, 1e-3, 0.3, Math.nextDown(1.0)}) {
      for (double sigma : new double[] {0.1, 0.37, 1, 9, 1e4}) {
        for (int alpha : new int[] {2, 3, 11}) {
          // These are logarithms, so the tolerance is relative
          assertEquals(
              Renyi.binomialSum(q, sigma, alpha),
              Renyi.integral(q, sigma, alpha),
              1e-10,
              q + " " + sigma + " " + alpha);
        }
        double earlier = 0;
        for (double alpha : Renyi.ORDERS.toArray()) {
          double cost = Renyi.cost(q, sigma, alpha);
          assertTrue(earlier < cost && Double.isFinite(cost), q + " " + sigma + " " + alpha);
          earlier = cost;
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"0.05, 400, 3", "1, 1, 0.01", "0.001, 2000, 40"})
  @Tag("gate")
  void theSolvedNoiseIsTheLeastThatAnAccountAdmits(double rate, int steps, double epsilon) {
    SampledGaussian solved =
        new SampledGaussian(rate, SampledGaussian.noiseFor(rate, steps, epsilon, 1e-5));
    assertTrue(solved.epsilon(steps, 1e-5) <= epsilon);
    // The noise has five digits
    assertTrue(new SampledGaussian(rate, solved.noise() * 0.9998).epsilon(steps, 1e-5) > epsilon);
    PrivacyAccount account =
        PrivacyAccount.of(new PrivacyBudget(epsilon, 1e-5, OptionalInt.empty()));
    for (int step = 0; step < steps; step++) {
      account = account.charged(solved, 1).orElseThrow();
    }
    assertTrue(account.epsilon() <= epsilon);
  }

  @Test
  void noGradientCostsNothing() {
    assertEquals(0, new SampledGaussian(1, 1).epsilon(0, 1e-5));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, -1, 1e-300, 1e7, Double.NaN, Double.POSITIVE_INFINITY})
  void settingsOutOfBoundsAreRefused(double value) {
    assertThrows(UserException.class, () -> new SampledGaussian(value, 1));
    assertThrows(UserException.class, () -> new SampledGaussian(1, value));
    assertThrows(UserException.class, () -> new SampledGaussian(1, 1).epsilon(1, value));
    assertThrows(UserException.class, () -> SampledGaussian.noiseFor(1, 1, value, 1e-5));
    assertThrows(UserException.class, () -> PrivacyBounds.clip(value));
  }
}
