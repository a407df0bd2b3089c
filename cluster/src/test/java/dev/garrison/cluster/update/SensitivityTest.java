package dev.garrison.cluster.update;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.models.Logistic;
import dev.garrison.experiments.models.Mlp;
import dev.garrison.experiments.models.OpacusCnn;
import dev.garrison.experiments.privacy.SlotDraws;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.hipparchus.util.MathArrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Before the noise, one more row or patient moves a site's sum by at most C, at any weights. */
@Tag("gate")
class SensitivityTest {
  private static final long SEED = Boolean.getBoolean("garrison.nightly") ? System.nanoTime() : 1;
  private static final DataShape SHAPE = new DataShape(ImmutableList.of(15, 18, 1), 3);

  /** The gradients are summed in double precision. */
  private static final double ROUNDING = 1e-9;

  /** A visit has the same slot in both neighbours. */
  private static final SlotDraws BY_VALUE =
      (batch, from, to, slots) ->
          IntStream.range(from, to)
              .map(k -> Float.hashCode(batch.inputs()[k * batch.shape().features()]))
              .map(bits -> new SplittableRandom(bits).nextInt(slots))
              .toArray();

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
      lane.drawSlotsWith(BY_VALUE);
      for (Weights kind : Weights.values()) {
        try (Parameters parameters = Parameters.copyOf(weights(kind, model, random))) {
          Site site = new Site(model, lane, parameters, new Batch(SHAPE, batchSize));
          // Every size up to past the batch and two tiles, so that each border is crossed
          for (int others = 0; others <= 50; others++) {
            double distance = distance(site, others, kind, random);
            assertTrue(
                distance <= 1 + ROUNDING,
                "seed %s, %s, %s others: %s".formatted(SEED, kind, others, distance));
            largest = Math.max(largest, distance);
          }
        }
      }
    }
    assertTrue(largest > 0.99, "no gradient was clipped");
  }

  /**
   * In a large batch, the softmax rounds the last class of a few places differently. Two classes
   * have equal logits and huge opposite weights, so at those places the rounding decides the
   * gradient.
   */
  @Test
  void anAddedRowMovesNoOtherToAPlaceThatRoundsDifferently() {
    int classes = 35;
    Batch batch = new Batch(new DataShape(ImmutableList.of(1), classes), 342);
    Model model = new Mlp("1", Cnn.Init.PYTORCH);
    List<Visit> visits =
        IntStream.range(0, 400).mapToObj(k -> new Visit(k, k % 3 * 9 - 9 + k / 1024f, 0)).toList();
    try (Replica replica = new Replica(model, batch.shape(), new ReplicaOptions(1, false, 0, 0));
        GradientComputer lane = replica.lane(batch.size())) {
      lane.drawSlotsWith(BY_VALUE);
      for (int bias = 14; bias <= 22; bias++) {
        float[] values = new float[replica.dimension()];
        values[1] = 1e-30f;
        values[4] = 0x1p40f;
        values[1 + classes] = -0x1p40f;
        Arrays.fill(values, 4 + classes, values.length, -bias / 7f);
        try (Parameters parameters = Parameters.copyOf(values)) {
          Site site = new Site(model, lane, parameters, batch);
          double distance =
              MathArrays.distance(site.sum(visits), site.sum(visits.subList(1, visits.size())));
          assertTrue(distance <= 1 + ROUNDING, "bias " + bias + ": " + distance);
        }
      }
    }
  }

  /** Cancelling weights sum to zero over equal inputs, so that rounding decides the class. */
  private static float[] weights(Weights kind, Model model, SplittableRandom random) {
    float[] values = new float[(int) model.weights(SHAPE).stream().mapToLong(Weight::size).sum()];
    int first = model.weights(SHAPE).get(0).size();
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

  private static double distance(Site site, int others, Weights kind, SplittableRandom random) {
    List<Visit> visits = new ArrayList<>();
    for (int k = 0; k < others; k++) {
      visits.add(new Visit(k, (float) random.nextGaussian(), random.nextInt(3)));
    }
    double[] without = site.sum(visits);
    for (int k = random.nextBoolean() ? 1 : random.nextInt(2, 51); k > 0; k--) {
      float value = kind == Weights.OVERFLOWING ? (float) Math.pow(10, random.nextInt(5, 40)) : 1;
      visits.add(random.nextInt(visits.size() + 1), new Visit(-1, value, random.nextInt(3)));
    }
    return MathArrays.distance(without, site.sum(visits));
  }

  /** The stages of a site with a budget. */
  private record Site(Model model, GradientComputer lane, Parameters parameters, Batch batch) {
    /** The stage adds its noise to another array, so this one keeps the exact sum. */
    double[] sum(List<Visit> visits) {
      double[] sum = new double[parameters.dimension()];
      SamplingUnits patients =
          SamplingUnits.ofGroups(visits.stream().mapToLong(Visit::patient).toArray());
      Dataset data =
          new Visits(batch.shape(), visits.isEmpty() ? List.of(new Visit(0, 0, 0)) : visits);
      try (GradientSource source =
          new GradientSource(
              UpdateSpec.of(0, 0, ChosenCodec.FLOAT32.spec()).with(new Privacy(1, 1, 1, 1)),
              Custody.SIMULATED.budgeted(patients, Duration.ZERO, ImmutableDoubleArray.of()),
              Experiment.of(data, data, model, batch.size(), (all, parts, seed) -> new int[1][0]),
              new int[0],
              new Seed(SEED),
              new Seed(SEED))) {
        source.compute(
            new GradientRequest(
                0,
                parameters,
                List.of(),
                lane,
                batch,
                () -> sum,
                new float[sum.length],
                new float[0]));
      }
      return sum;
    }
  }

  private record Visit(long patient, float value, int label) {}

  private record Visits(DataShape shape, List<Visit> all) implements Dataset {

    @Override
    public int size() {
      return all.size();
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      Arrays.fill(
          batch.inputs(),
          slot * shape.features(),
          (slot + 1) * shape.features(),
          all.get(index).value());
      batch.targets()[slot] = target(index);
    }

    @Override
    public float target(int index) {
      return all.get(index).label();
    }
  }
}
