package dev.garrison.cluster.update;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.models.Logistic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hipparchus.distribution.continuous.NormalDistribution;
import org.hipparchus.distribution.discrete.BinomialDistribution;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateGradientTest {
  private static final NormalDistribution NORMAL = new NormalDistribution();

  @ParameterizedTest
  @ValueSource(floats = {3, -1e6f, 1e30f, Float.MAX_VALUE, Float.NaN, Float.POSITIVE_INFINITY})
  void oneAddedRowMovesTheSumByAtMostTheClippingNorm(float added) {
    // Eight rows fill two batches, so a ninth in front moves every row and needs a third
    List<Float> rows = new ArrayList<>(List.of(0f, 1f, -2f, 0.1f, 50f, -7f, 4f, 1e-3f));
    for (Model model : List.of(new JvmLogistic(), new Logistic())) {
      float[] without = sumWithoutNoise(model, rows);
      float[] with =
          sumWithoutNoise(model, ImmutableList.<Float>builder().add(added).addAll(rows).build());
      double moved = Math.sqrt(Vectors.squaredDistance(with, without));
      // Each of the four coordinates is rounded to a grid of 2⁻¹³
      double rounding = 0x1p-12;
      assertTrue(moved <= 2 + rounding, "moved by " + moved);
      if (!(Float.isFinite(added) && added >= 1e30f)) {
        assertEquals(Float.isFinite(added) ? 2 : 0, moved, rounding);
      }
    }
  }

  /** A generator of zeros gives no noise. */
  private static float[] sumWithoutNoise(Model model, List<Float> rows) {
    RandomSource zeros =
        new RandomSource() {
          @Override
          public Seed seed() {
            return new Seed(0);
          }

          @Override
          public RandomGenerator generator(long number) {
            return () -> 0;
          }
        };
    try (PrivateWorker worker = new PrivateWorker(model, rows);
        Samples all = worker.samples(1)) {
      GradientRequest request = worker.request(0);
      new PrivateGradient(2, 0.1, 1).compute(request, all, zeros);
      return request.row();
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.01, 0.3, 1})
  void eachRowIsTakenIndependentlyAtTheRate(double rate) {
    int rows = 20;
    int draws = 20_000;
    int[] byRow = new int[rows];
    int[] bySize = new int[rows + 1];
    try (PrivateWorker worker =
            new PrivateWorker(
                new JvmLogistic(), IntStream.range(0, rows).mapToObj(i -> (float) i).toList());
        Samples samples = worker.samples(rate)) {
      for (int number = 0; number < draws; number++) {
        Set<Integer> taken = new HashSet<>();
        samples.read(
            worker.request(number),
            (batch, count) ->
                IntStream.range(0, count)
                    .forEach(slot -> assertTrue(taken.add((int) batch.inputs()[slot]))));
        taken.forEach(row -> byRow[row]++);
        bySize[taken.size()]++;
      }
    }
    IntStream.of(byRow).forEach(count -> assertFrequency(rate, count, draws));
    BinomialDistribution sizes = new BinomialDistribution(rows, rate);
    for (int size = 0; size <= rows; size++) {
      assertFrequency(
          rate < 1 ? sizes.probability(size) : size == rows ? 1 : 0, bySize[size], draws);
    }
  }

  @Test
  void anEmptySampleIsChargedAndGivesNoiseOfTheStatedDeviationOnTheGrid() {
    AtomicInteger charged = new AtomicInteger();
    for (Custody custody :
        List.of(Custody.SIMULATED, Custody.secret(privacy -> charged.incrementAndGet()))) {
      try (PrivateWorker worker = new PrivateWorker(new JvmLogistic(), List.of(1f));
          GradientSource source = worker.source(new Privacy(1e-6, 1.5, 4, 8), custody, 1)) {
        double[] sums =
            IntStream.range(0, 25_000)
                .boxed()
                .flatMap(number -> Floats.asList(worker.gradient(source, number)).stream())
                .mapToDouble(value -> 8 * value)
                .toArray();
        // The largest power of two up to 6/1024
        assertTrue(DoubleStream.of(sums).allMatch(sum -> sum % 0x1p-8 == 0));
        assertTrue(DoubleStream.of(sums).anyMatch(sum -> sum % 0x1p-7 != 0));
        assertNormal(DoubleStream.of(sums).map(sum -> sum / 6).toArray());
      }
    }
    assertEquals(25_000, charged.get());
  }

  @Test
  void theNoiseIsNormalIntoItsTails() {
    SplittableRandom random = new SplittableRandom(1);
    assertNormal(DoubleStream.generate(() -> Gaussian.next(random)).limit(5_000_000).toArray());
  }

  @Test
  void onlyASimulationRepeatsItsNoiseOrTellsItsLoss() {
    Privacy privacy = new Privacy(1, 1, 1, 1);
    Custody site = Custody.secret(charged -> assertEquals(privacy, charged));
    try (PrivateWorker worker = new PrivateWorker(new JvmLogistic(), List.of(1f));
        GradientSource seeded = worker.source(privacy, Custody.SIMULATED, 1);
        GradientSource secret = worker.source(privacy, site, 1);
        GradientSource restarted = worker.source(privacy, site, 1)) {
      assertArrayEquals(worker.gradient(seeded, 0), worker.gradient(seeded, 0));
      assertEquals(
          4,
          Stream.of(seeded, secret, secret, restarted)
              .map(source -> Floats.asList(worker.gradient(source, 0)))
              .distinct()
              .count());
      assertEquals(Math.log(2), seeded.compute(worker.request(0)), 1e-6);
      assertEquals(Float.NaN, secret.compute(worker.request(0)));
    }
    RandomSource sampling = site.randomFor(new PoissonSample(0.5), new Seed(1));
    assertNotEquals(sampling.generator(0).nextLong(), sampling.generator(0).nextLong());
  }

  @Test
  void aRefusedChargeLeavesNothingToSend() {
    Custody spent =
        Custody.secret(privacy -> {
          throw new UserException("spent");
        });
    try (PrivateWorker worker = new PrivateWorker(new JvmLogistic(), List.of(1f));
        GradientSource source = worker.source(new Privacy(1, 1, 1, 1), spent, 1)) {
      GradientRequest request = worker.request(0);
      assertThrows(UserException.class, () -> source.compute(request));
      assertArrayEquals(new float[PrivateWorker.D], request.row());
    }
  }

  /** Compares 40 bins from −5 to 5, the variance, and the correlation of neighbours. */
  private static void assertNormal(double[] values) {
    int[] bins = new int[40];
    double squares = 0;
    double products = 0;
    for (int i = 0; i < values.length; i++) {
      bins[Ints.constrainToRange((int) Math.floor(4 * values[i]) + 20, 0, 39)]++;
      squares += values[i] * values[i];
      products += values[i] * values[(i + 1) % values.length];
    }
    for (int bin = 0; bin < bins.length; bin++) {
      assertFrequency(
          NORMAL.probability((bin - 20) / 4.0, (bin - 19) / 4.0), bins[bin], values.length);
    }
    assertEquals(1, squares / values.length, 6 * Math.sqrt(2.0 / values.length));
    assertEquals(0, products / values.length, 6 / Math.sqrt(values.length));
  }

  /**
   * Allows six standard deviations, and a few more for rare events, since secret draws have no
   * seed.
   */
  private static void assertFrequency(double probability, int count, int draws) {
    assertEquals(
        probability * draws, count, 5 + 6 * Math.sqrt(draws * probability * (1 - probability)));
  }
}
