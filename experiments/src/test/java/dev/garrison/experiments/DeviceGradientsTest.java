package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Batch;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.device.DeviceTensor;
import dev.garrison.testing.Tier;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tensorflow.types.TFloat32;

/** Gradients on TensorFlow's CPU device, against those of sessions. */
@Tag("gate")
class DeviceGradientsTest {
  private static final DataShape IMAGES = new DataShape(ImmutableList.of(28, 28, 1), 3);
  private static final ReplicaOptions REGULARIZED = new ReplicaOptions(1, false, 1e-3, 0.1);
  private static final int BATCH = 4;
  private static final float[] NONE = {};

  /** Has every bit of a long. */
  private static final Seed SEED = new Seed(0x8123_F567_89AB_CDEFL);

  private static Model model(String spec) {
    try (PluginRegistry registry = PluginRegistry.load(List.of(Model.KIND), List.of())) {
      return registry.create(Model.KIND, PluginSpec.parse(spec), Bindings.none());
    }
  }

  private static Replica onDevice(Model model, DataShape data, boolean compiles) {
    System.setProperty(Spaces.PROPERTY, "device");
    System.setProperty(Spaces.COMPILES_ON_CPU, String.valueOf(compiles));
    try {
      return new Replica(model, data, REGULARIZED);
    } finally {
      System.clearProperty(Spaces.PROPERTY);
      System.clearProperty(Spaces.COMPILES_ON_CPU);
    }
  }

  private static List<BatchGradient> requests(
      Replica replica, DataShape data, int count, float[] offsets) {
    return IntStream.range(0, count)
        .mapToObj(k ->
            new BatchGradient(
                batch(data, k),
                offsets,
                k == 0 ? SEED : SEED.derive("worker", k),
                replica.space().take(replica.dimension()),
                new float[replica.stateSize()]))
        .toList();
  }

  private static Batch batch(DataShape data, int seed) {
    if (data.targets() == 1) {
      return new Samples(data, BATCH, seed).batch();
    }
    Batch text = new Batch(data, BATCH);
    Random random = new Random(seed);
    for (int k = 0; k < text.inputs().length; k++) {
      text.inputs()[k] = random.nextInt(data.classes());
      text.targets()[k] = random.nextInt(data.classes());
    }
    return text;
  }

  private static void assertAgree(Model model, DataShape data, boolean compiles, float[] offsets) {
    try (Replica heap = new Replica(model, data, REGULARIZED);
        Replica device = onDevice(model, data, compiles);
        GradientComputer onHeap = heap.lane(BATCH);
        GradientComputer there = device.lane(BATCH);
        Parameters start = Parameters.copyOf(heap.initialParameters(SEED))) {
      List<BatchGradient> expected = requests(heap, data, 2, offsets);
      List<BatchGradient> actual = requests(device, data, 2, offsets);
      float[] losses = onHeap.gradients(start, expected);
      assertArrayEquals(losses, there.gradients(start, actual), 1e-4f * losses[0]);
      assertEquals(
          (long) Float.BYTES * heap.dimension(), ((DeviceSpace<?>) device.space()).traffic());
      for (int k = 0; k < 2; k++) {
        Row gradient = expected.get(k).out();
        double squared =
            RowSpace.heap().squaredDistances(Row.ofEach(actual.get(k).out().values()), gradient)[0];
        // Rounding may put a value on the other side of a ReLU
        assertEquals(0, Math.sqrt(squared / RowSpace.heap().squaredNorms(gradient)[0]), 5e-3);
        assertArrayEquals(expected.get(k).statistics(), actual.get(k).statistics(), 1e-4f);
      }
      Batch batch = expected.getFirst().batch();
      assertEquals(
          onHeap.gradient(start, batch, SEED, NONE),
          there.gradient(start, batch, SEED, NONE),
          1e-4f * losses[0]);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "jvm-logistic false",
        "torchnet false",
        "cnn-norm false",
        "cnn,conv1:2,conv2:3,dense1:5 true"
      })
  void agreeWithTheHeaps(String spec, boolean compiles) {
    assertAgree(model(spec), IMAGES, compiles, NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {"char-gru false", "char-transformer true"})
  @Tag("long")
  void agreeForTexts(String spec, boolean compiles) {
    assertAgree(model(spec), new DataShape(ImmutableList.of(5), 3, 5), compiles, NONE);
  }

  @Test
  @Tag("long")
  void agreeWithBatchNormalizationUnderXla() {
    assertAgree(model("he-resnet,depth:20"), IMAGES, true, NONE);
  }

  @Test
  void takeOffsets() {
    assertAgree(model("mlp,hidden:4"), IMAGES, false, new float[] {-1, -9, 0});
  }

  @Test
  void agreeForAUsersModel() {
    assertAgree(
        SmallGraph.of((tf, x) -> tf.nn.softmax(tf.train.batchMatMul(x, x, TFloat32.class))),
        SmallGraph.DATA,
        false,
        NONE);
  }

  @Test
  void dependOnTheSeedButNotOnTheirNeighbours() {
    try (Replica replica = onDevice(model("torchnet"), IMAGES, Tier.isFull());
        GradientComputer lane = replica.lane(BATCH);
        Parameters start = Parameters.copyOf(replica.initialParameters(SEED))) {
      List<BatchGradient> all = requests(replica, IMAGES, 66, NONE);
      float[] losses = lane.gradients(start, all);
      BatchGradient last = all.getLast();
      float[] alone = new float[replica.dimension()];
      assertEquals(losses[65], lane.gradient(start, last.batch(), last.seed(), alone));
      assertArrayEquals(last.out().values(), alone);
      assertNotEquals(losses[65], lane.gradient(start, last.batch(), SEED, alone));
    }
  }

  @Test
  void parametersOfARowKeepItsValuesAndAreCopiedOnce() {
    try (DeviceSpace<DeviceTensor> space = Spaces.onDevice(ReplicaOptions.defaults())) {
      Row row = space.take(2);
      try (Parameters first = Parameters.copyOf(new float[] {1, 2})) {
        space.scoped(() -> first.row(space).copyTo(row));
        assertSame(first.row(space), first.row(space));
        assertEquals(8, space.traffic());
        assertArrayEquals(new float[] {1, 2}, first.row(space).values());
      }
      long before = space.traffic();
      try (Parameters copy = Parameters.of(row)) {
        space.scale(2, row, row);
        assertEquals(2, copy.dimension());
        assertEquals(before, space.traffic());
        assertArrayEquals(new float[] {1, 2}, copy.toArray());
        assertEquals(2, copy.tensor().getFloat(1));
        assertEquals(before + 8, space.traffic());
      }
      assertEquals(1, space.vectors());
    }
  }
}
