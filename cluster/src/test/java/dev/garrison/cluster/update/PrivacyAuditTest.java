package dev.garrison.cluster.update;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.privacy.SampledGaussian;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.hipparchus.distribution.continuous.BetaDistribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A server guesses from a site's gradients whether a planted row is there. Any guess obeys TPR ≤
 * e^ε FPR + δ, so confidence limits on the two rates give a lower bound on ε.
 */
@Tag("gate")
class PrivacyAuditTest {
  private static final int TRIALS = 5000;
  private static final int STEPS = 4;
  private static final double RATE = 0.5;
  private static final double DELTA = 1e-5;
  private static final double CLAIMED = 3;
  private static final double NOISE = SampledGaussian.noiseFor(RATE, STEPS, CLAIMED, DELTA);

  @Test
  void theAuditSeesTheRowButStaysBelowTheClaim() {
    double bound = lowerBound(new Privacy(RATE, NOISE, 1, 1));
    assertTrue(bound > 0.3 && bound < CLAIMED, "bound " + bound);
  }

  @Test
  void itExposesTooLittleNoise() {
    assertTrue(lowerBound(new Privacy(RATE, NOISE / 5, 1, 1)) > CLAIMED);
  }

  @Test
  void itExposesLooseClippingUnderTheRightNoise() {
    assertTrue(lowerBound(new Privacy(RATE, NOISE / 10, 10, 1)) > CLAIMED);
  }

  @Test
  void aPatientOfTenRowsStaysBelowTheClaimOnlyIfPatientsAreSampled() {
    Privacy claimed = new Privacy(RATE, NOISE, 1, 1);
    double bound = lowerBound(claimed, 10, true);
    assertTrue(bound > 0.3 && bound < CLAIMED, "bound " + bound);
    assertTrue(lowerBound(claimed, 10, false) > CLAIMED);
  }

  private static double lowerBound(Privacy actual) {
    return lowerBound(actual, 1, false);
  }

  /** At 95%, from two one-sided Clopper–Pearson limits at 97.5%. */
  private static double lowerBound(Privacy actual, int planted, boolean grouped) {
    long found = positives(actual, planted, grouped);
    long mistaken = positives(actual, 0, grouped);
    double least =
        new BetaDistribution((double) found, TRIALS - found + 1.0)
            .inverseCumulativeProbability(0.025);
    double most =
        new BetaDistribution(mistaken + 1.0, (double) (TRIALS - mistaken))
            .inverseCumulativeProbability(0.975);
    double bound = Math.log((least - DELTA) / most);
    System.out.println(actual + ": epsilon is at least " + bound);
    return bound;
  }

  /** Only the planted rows have an input, so only they move the two weights apart. */
  private static long positives(Privacy actual, int planted, boolean grouped) {
    List<Float> rows = IntStream.range(0, 3 + planted).mapToObj(k -> k < 3 ? 0f : 1000f).toList();
    long[] patients = LongStream.range(0, rows.size()).map(k -> Math.min(k, 3)).toArray();
    Custody custody =
        grouped
            ? Custody.SIMULATED.budgeted(
                SamplingUnits.ofGroups(patients), Duration.ZERO, ImmutableDoubleArray.of())
            : Custody.SIMULATED;
    double threshold = 2.5 * actual.noise() * actual.clip() * Math.sqrt(2.0 * STEPS);
    try (PrivateWorker worker = new PrivateWorker(new JvmLogistic(), rows);
        GradientSource source = worker.source(actual, custody, rows.size())) {
      return IntStream.range(0, TRIALS)
          .mapToDouble(trial ->
              IntStream.range(trial * STEPS, (trial + 1) * STEPS)
                  .mapToObj(number -> worker.gradient(source, number))
                  .mapToDouble(row -> row[1] - row[0])
                  .sum())
          .filter(score -> score > threshold)
          .count();
    }
  }
}
