package dev.garrison.compare.sweep.results;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Values by hand and from printed tables, to their last digit. */
class StatisticsTest {
  private static double[] ends(Statistics.Interval interval) {
    return new double[] {interval.low(), interval.high()};
  }

  @Test
  void studentsInterval() {
    assertArrayEquals(
        new double[] {.898116, .945884}, ends(Statistics.student(.91, .93, .92, .95, .90)), 1e-6);
    assertEquals(12.7062, Statistics.student(-1, 1).high(), 1e-4);
    assertEquals(Double.NaN, Statistics.student(1).low());
  }

  @Test
  void theBootstrapOfAllResamples() {
    assertArrayEquals(
        new double[] {.908, .940}, ends(Statistics.bootstrap(.91, .93, .92, .95, .90)), 1e-6);
    assertArrayEquals(
        new double[] {.266, .934}, ends(Statistics.bootstrap(.91, .93, .92, .95, .10)), 1e-6);
  }

  @Test
  void pairedTests() {
    double[] differences = {.02, .01, .01, .03, .01};
    assertEquals(.016130, Statistics.paired(differences), 1e-6);
    assertEquals(.0625, Statistics.signFlip(differences));
    assertEquals(1, Statistics.paired(0, 0));
    assertEquals(Double.NaN, Statistics.paired(.1, .1));
  }

  @Test
  void holm() {
    assertArrayEquals(
        new double[] {.03, .06, .06, .02}, Statistics.holm(.01, .04, .03, .005), 1e-12);
    assertArrayEquals(
        new double[] {Double.NaN, .06, .06}, Statistics.holm(Double.NaN, .02, .02), 1e-12);
  }

  @Test
  void ofThreeNormalValuesOnlyStudentKeepsItsLevel() {
    java.util.Random random = new java.util.Random(1);
    List<double[]> samples =
        Stream.generate(() -> DoubleStream.generate(random::nextGaussian).limit(3).toArray())
            .limit(2000)
            .toList();
    // Three standard errors
    assertEquals(
        100,
        (double)
            samples.stream()
                .map(Statistics::student)
                .filter(one -> one.low() * one.high() > 0)
                .count(),
        30);
    assertEquals(
        100, (double) samples.stream().filter(one -> Statistics.paired(one) < 0.05).count(), 30);
    assertTrue(
        samples.stream()
                .map(Statistics::bootstrap)
                .filter(one -> one.low() * one.high() > 0)
                .count()
            > 400);
  }
}
