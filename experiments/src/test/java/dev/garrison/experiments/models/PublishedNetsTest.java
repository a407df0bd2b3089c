package dev.garrison.experiments.models;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Samples;
import dev.garrison.experiments.Weight;
import dev.garrison.testing.Nightly;
import dev.garrison.testing.QuickCases;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PublishedNetsTest {
  private static final Seed SEED = new Seed(3);

  static Stream<PublishedNet> all() {
    return PublishedNet.all();
  }

  static Stream<PublishedNet> trained() {
    return all().filter(net -> Nightly.isOn() || !net.heavy());
  }

  private static DataShape images(int side) {
    return new DataShape(ImmutableList.of(side, side, 3), 10);
  }

  private static int size(List<Weight> weights) {
    return weights.stream().mapToInt(Weight::size).sum();
  }

  @ParameterizedTest
  @MethodSource("all")
  void hasThePublishedNumberOfParameters(PublishedNet net) {
    Model model = net.model();
    assertTrue(model.fits(net.data()));
    List<Weight> weights = model.weights(net.data());

    assertEquals(net.parameters(), size(weights), net.source());
    assertEquals(net.state(), size(model.state(net.data())));
    assertEquals(weights.size(), weights.stream().map(Weight::name).distinct().count());
  }

  @ParameterizedTest
  @MethodSource("trained")
  @Tag("long")
  void trainsThreeSteps(PublishedNet net) {
    Batch batch = new Samples(images(net.smallest()), 4, 5).batch();
    try (Replica replica = new Replica(net.model(), batch.shape(), ReplicaOptions.defaults());
        GradientComputer lane = replica.lane(batch.size())) {
      float[] values = replica.initialParameters(SEED);
      float[] gradient = new float[values.length];
      float[] statistics = new float[replica.stateSize()];
      for (int step = 0; step < 3; step++) {
        try (Parameters parameters = Parameters.copyOf(values)) {
          float loss = lane.gradient(parameters, batch, SEED, gradient, statistics);
          assertTrue(Float.isFinite(loss), "loss " + loss + " at step " + step);
        }
        assertTrue(allFinite(statistics), "statistics at step " + step);
        // It is huge where few positions are normalized together.
        double length = Math.sqrt(square(gradient, 0, gradient.length));
        assertTrue(length > 0 && Double.isFinite(length), "length " + length);
        for (int i = 0; i < values.length; i++) {
          values[i] -= (float) (0.01 * gradient[i] / length);
        }
      }
    }
  }

  private static double square(float[] values, int from, int to) {
    return IntStream.range(from, to).mapToDouble(i -> (double) values[i] * values[i]).sum();
  }

  private static boolean allFinite(float[] values) {
    return IntStream.range(0, values.length).allMatch(i -> Float.isFinite(values[i]));
  }

  /** One net for each kind of layers. */
  @ParameterizedTest
  @CsvSource({
    "cifarnet, 8",
    "inception_v1, 64",
    "resnet_v2_50, 64",
    "mobilenet_v2_035, 64",
    "resnet32, 32",
    "densenet121, 32"
  })
  @QuickCases({1, 5})
  @Tag("gate")
  void slopesAreThoseOfTheLoss(String spec, int side) {
    Batch batch = new Samples(images(side), 4, 5).batch();
    Model model = PublishedNet.model(spec);
    List<Weight> weights = model.weights(batch.shape());
    try (Replica replica = new Replica(model, batch.shape(), ReplicaOptions.defaults());
        GradientComputer lane = replica.lane(batch.size())) {
      float[] start = replica.initialParameters(SEED);
      float[] gradient = new float[start.length];
      loss(lane, batch, start, gradient);
      List<String> kernels =
          weights.stream().map(Weight::name).filter(name -> name.endsWith("/kernel")).toList();
      int last = kernels.size() - 1;
      List<String> some = List.of(kernels.get(0), kernels.get(last / 2), kernels.get(last));
      int from = 0;
      for (Weight weight : weights) {
        int to = from + weight.size();
        if (some.contains(weight.name())) {
          assertEquals(1, slope(lane, batch, start, gradient, from, to), 0.1, weight.name());
        }
        from = to;
      }
    }
  }

  /**
   * How fast the loss grows along a weight's own gradient, divided by its square: one, but for the
   * rectifiers that switch on the way.
   */
  private static double slope(
      GradientComputer lane, Batch batch, float[] start, float[] gradient, int from, int to) {
    double square = square(gradient, from, to);
    double step = 0.001;
    float[] above = start.clone();
    float[] below = start.clone();
    for (int i = from; i < to; i++) {
      above[i] += (float) (step * gradient[i] / square);
      below[i] -= (float) (step * gradient[i] / square);
    }
    float[] unused = new float[start.length];
    double difference = loss(lane, batch, above, unused) - loss(lane, batch, below, unused);
    return difference / (2 * step);
  }

  private static double loss(GradientComputer lane, Batch batch, float[] values, float[] gradient) {
    try (Parameters parameters = Parameters.copyOf(values)) {
      return lane.gradient(parameters, batch, SEED, gradient);
    }
  }

  /** So every running average is where evaluation takes it from. */
  @ParameterizedTest
  @CsvSource({"'inception_v2,keep:1,weight-decay:0', 64", "resnet32, 32"})
  @QuickCases(2)
  @Tag("gate")
  void withTheAveragesOfABatchItsLossIsThatOfTraining(String spec, int side) {
    Samples samples = new Samples(images(side), 8, 5);
    try (Replica replica =
            new Replica(PublishedNet.model(spec), samples.shape(), ReplicaOptions.defaults());
        GradientComputer lane = replica.lane(samples.size())) {
      float[] values = replica.initialParameters(SEED);
      // Larger outputs, whose loss says more than that of a guess.
      for (int i = values.length - 5000; i < values.length; i++) {
        values[i] *= 10;
      }
      float[] averages = new float[replica.stateSize()];
      double loss;
      try (Parameters parameters = Parameters.copyOf(values)) {
        float[] unused = new float[values.length];
        loss = lane.gradient(parameters, samples.batch(), SEED, unused, averages);
      }
      try (Parameters parameters =
          Parameters.copyOf(values).withState(Parameters.copyOf(averages))) {
        // The averages are of unbiased variances, training divides by the biased ones.
        assertEquals(loss, replica.evaluate(parameters, samples, 8).loss(), 0.05 * loss);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "cifarnet, 4, 500",
    "cnnet, 1, 500",
    "slim-lenet, 4, 500",
    "alexnet_v2, 195, 226",
    "overfeat, 231, 262",
    "vgg_16, 224, 255",
    "inception_v1, 1, 500",
    "inception_v2, 1, 500",
    "inception_v3, 107, 500",
    "'inception_v3,aux:false', 75, 500",
    "inception_v4, 107, 500",
    "'inception_v4,aux:false', 75, 500",
    "inception_resnet_v2, 107, 500",
    "'inception_resnet_v2,aux:false', 75, 500",
    "resnet_v1_50, 1, 500",
    "mobilenet_v2, 1, 500",
    "vgg11, 32, 63",
    "resnet32, 1, 500"
  })
  void fitsImagesOfTheseSizes(String spec, int smallest, int largest) {
    Model model = PublishedNet.model(spec);
    assertTrue(model.fits(images(smallest)));
    assertTrue(model.fits(images(largest)));
    assertFalse(smallest > 1 && model.fits(images(smallest - 1)));
    assertFalse(largest < 500 && model.fits(images(largest + 1)));
    assertFalse(model.fits(new DataShape(ImmutableList.of(20), 10)));
    assertFalse(model.fits(new DataShape(ImmutableList.of(224, 224, 3), 0)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "resnet34 | he-resnet: depth: one of [20, 32, 44, 56, 110], got 34",
        "resnet_v2_18 | resnet_v2: depth: one of [50, 101, 152, 200], got 18",
        "vgg_11 | vgg: depth: one of [a, 16, 19], got 11",
        "inception_v1,bn-decay:1 | inception_v1: bn-decay: at least 0 and below 1, got 1.0"
      })
  void whatIsNotPublishedIsRefused(String spec, String message) {
    assertEquals(
        message, assertThrows(UserException.class, () -> PublishedNet.model(spec)).getMessage());
  }

  @Test
  void netsThatAreNotBuiltAreUnknown() {
    for (String name : List.of("nasnet_large", "pnasnet_mobile")) {
      String message =
          assertThrows(UserException.class, () -> PublishedNet.model(name)).getMessage();
      assertTrue(message.startsWith("unknown model \"" + name + "\""), message);
    }
  }

  @Test
  void runningAveragesFollowAsFastAsTheFamilys() {
    assertEquals(0.9997, PublishedNet.model("inception_v3").stateDecay());
    assertEquals(0.997, PublishedNet.model("resnet_v1_50").stateDecay());
    assertEquals(0.9, PublishedNet.model("vgg11").stateDecay());
    assertEquals(0.5, PublishedNet.model("vgg11,bn-decay:0.5").stateDecay());
  }
}
