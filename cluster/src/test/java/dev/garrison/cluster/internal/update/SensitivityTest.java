package dev.garrison.cluster.internal.update;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.internal.privacy.SamplingUnits;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.models.Logistic;
import dev.garrison.experiments.models.Mlp;
import dev.garrison.experiments.models.OpacusCnn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.hipparchus.util.MathArrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Before the noise, one more row or patient moves a site's sum by at most C, at any weights. */
@Tag("gate")
class SensitivityTest {
  private static final long SEED = Boolean.getBoolean("garrison.nightly") ? System.nanoTime() : 1;
  private static final DataShape SHAPE = new DataShape(ImmutableList.of(15, 18, 1), 3);

  private enum Weights {
    HUGE,
    CANCELLING,
    OVERFLOWING
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  void neighboursDifferByAtMostTheClippingNorm(int trial) {
    SplittableRandom random = new Seed(SEED).derive("trial", trial).random();
    Model model =
        switch (trial / 2) {
          case 0 -> new Mlp(random.nextInt(2, 40) + "-" + random.nextInt(2, 40), Cnn.Init.PYTORCH);
          case 1 -> new Mlp(Integer.toString(random.nextInt(2, 99)), Cnn.Init.PYTORCH);
          case 2 -> new OpacusCnn();
          default -> trial % 2 == 0 ? new Logistic() : new JvmLogistic();
        };
    int batchSize = random.nextInt(2, 50);
    double largest = 0;
    try (Replica replica =
            new Replica(
                model,
                SHAPE,
                new ReplicaOptions(random.nextInt(1, 4), false, 0, 0),
                trial % 2 == 0 ? OneDnn.ALWAYS : OneDnn.AUTO);
        GradientComputer lane = replica.lane(batchSize)) {
      for (Weights kind : Weights.values()) {
        try (Parameters parameters = Parameters.copyOf(weights(kind, model, random))) {
          GradientRequest request =
              new GradientRequest(
                  0,
                  parameters,
                  List.of(),
                  lane,
                  new Batch(SHAPE, batchSize),
                  () -> new double[replica.dimension()],
                  new float[0],
                  new float[0]);
          // Every size up to past the batch and two tiles, so that each border is crossed
          for (int others = 0; others <= 50; others++) {
            double distance = distance(request, others, kind, random);
            // The other gradients are summed in single precision, in another order
            assertTrue(
                distance <= 1 + 1e-4,
                "seed %s, %s, %s others: %s".formatted(SEED, kind, others, distance));
            largest = Math.max(largest, distance);
          }
        }
      }
    }
    assertTrue(largest > 0.99, "no gradient was clipped");
  }

  /** Cancelling weights sum to zero over equal inputs, so that rounding decides the class. */
  private static float[] weights(Weights kind, Model model, SplittableRandom random) {
    float[] values = new float[(int) model.weights(SHAPE).stream().mapToLong(Weight::size).sum()];
    int first = (int) model.weights(SHAPE).get(0).size();
    double scale = Math.pow(10, random.nextInt(6, 12));
    for (int k = 0; k < values.length; k++) {
      values[k] =
          (float)
              (random.nextGaussian()
                  * (k >= first ? 0.3 : kind == Weights.HUGE ? scale / 1e3 : scale / 10));
      if (kind != Weights.HUGE && k >= first / 2 && k < first) {
        values[k] = -values[k - first / 2];
      }
    }
    return values;
  }

  private static double distance(
      GradientRequest request, int others, Weights kind, SplittableRandom random) {
    List<Visit> visits = new ArrayList<>();
    for (int k = 0; k < others; k++) {
      visits.add(new Visit(k, (float) random.nextGaussian(), random.nextInt(3)));
    }
    double[] without = sum(request, visits);
    for (int k = random.nextBoolean() ? 1 : random.nextInt(2, 51); k > 0; k--) {
      float value = kind == Weights.OVERFLOWING ? (float) Math.pow(10, random.nextInt(5, 40)) : 1;
      visits.add(random.nextInt(visits.size() + 1), new Visit(-1, value, random.nextInt(3)));
    }
    return MathArrays.distance(without, sum(request, visits));
  }

  private static double[] sum(GradientRequest request, List<Visit> visits) {
    double[] sum = request.zeros().get();
    SamplingUnits patients =
        SamplingUnits.ofGroups(visits.stream().mapToLong(Visit::patient).toArray());
    Seed seed = new Seed(SEED);
    try (Samples samples =
        new PoissonBatches(new Visits(visits), patients, 1, request.batch().size(), () -> seed)) {
      samples.read(
          request,
          (batch, count) ->
              request.lane().addClipped(request.parameters(), batch, count, seed, 1, sum));
    }
    return sum;
  }

  private record Visit(long patient, float value, int label) {}

  private record Visits(List<Visit> all) implements Dataset {
    @Override
    public DataShape shape() {
      return SHAPE;
    }

    @Override
    public int size() {
      return all.size();
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      Arrays.fill(
          batch.inputs(),
          slot * SHAPE.features(),
          (slot + 1) * SHAPE.features(),
          all.get(index).value());
      batch.targets()[slot] = target(index);
    }

    @Override
    public float target(int index) {
      return all.get(index).label();
    }
  }
}
