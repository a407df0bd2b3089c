package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.models.Cnn;
import dev.garrison.experiments.models.Mlp;
import dev.garrison.experiments.models.OpacusCnn;
import dev.garrison.experiments.privacy.SlotDraws;
import dev.garrison.experiments.traits.Layered;
import java.util.Arrays;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.hipparchus.util.MathArrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

class SlotClippingTest {
  private static final DataShape SHAPE = new DataShape(ImmutableList.of(7), 3);
  private static final Model MLP = new Mlp("9-5", Cnn.Init.PYTORCH);
  private static final int ROWS = 150;
  private static final int SLOTS = 128;
  private static final double CLIP = 0.5;
  private static final ImmutableDoubleArray NO_WEIGHTS = ImmutableDoubleArray.of();

  /** An example has the same slot in every sample, as two neighbours are compared. */
  private static final SlotDraws BY_VALUE =
      (batch, from, to, slots) ->
          IntStream.range(from, to)
              .map(k -> Float.hashCode(batch.inputs()[k * SHAPE.features()]) & (slots - 1))
              .toArray();

  private static final SlotDraws IN_ORDER =
      (batch, from, to, slots) -> IntStream.range(0, to - from).map(k -> k % slots).toArray();

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void givesTheSumOfLoneGradients(int classes) {
    DataShape shape = new DataShape(SHAPE.input(), classes);
    Batch batch = rows(shape, 0);
    ImmutableDoubleArray weights = classes == 0 ? NO_WEIGHTS : ImmutableDoubleArray.of(0.1, 1, 0.5);
    try (Replica replica = new Replica(MLP, shape, ReplicaOptions.defaults());
        GradientComputer lone = replica.lane(1);
        Parameters parameters = parameters(replica)) {
      double[] expected = new double[replica.dimension()];
      Batch one = new Batch(shape, 1);
      float[] gradient = new float[expected.length];
      for (int row = 0; row < ROWS; row++) {
        System.arraycopy(batch.inputs(), row * shape.features(), one.inputs(), 0, shape.features());
        one.targets()[0] = batch.targets()[row];
        lone.gradient(parameters, one, new Seed(0), gradient);
        double[] own = IntStream.range(0, gradient.length).mapToDouble(k -> gradient[k]).toArray();
        double weight = classes == 0 ? 1 : weights.get((int) one.targets()[0]);
        double scale = weight * CLIP / Math.max(CLIP, MathArrays.safeNorm(own));
        Arrays.setAll(expected, k -> expected[k] + scale * own[k]);
      }
      // Batches round differently, in single precision
      assertArrayEquals(expected, sum(replica, batch, ROWS, BY_VALUE, weights), 1e-4);
    }
  }

  @Test
  void withAGpuEachExampleIsComputedAlone() {
    SlotDraws never = (batch, from, to, slots) -> fail("an example was given a slot");
    Batch batch = rows(SHAPE, 0);
    try (Replica cpu = new Replica(MLP, SHAPE, ReplicaOptions.defaults());
        Replica gpu = new Replica(MLP, SHAPE, new ReplicaOptions(1, true, 0, 0));
        GradientComputer lane = gpu.lane(SLOTS);
        Parameters parameters = parameters(gpu)) {
      double[] alone = new double[gpu.dimension()];
      lane.drawSlotsWith(never);
      lane.isolateExamples(NO_WEIGHTS);
      lane.addClipped(parameters, batch, ROWS, new Seed(0), CLIP, alone);
      assertArrayEquals(sum(cpu, batch, ROWS, BY_VALUE, NO_WEIGHTS), alone, 1e-4);
    }
  }

  @Test
  void noValueInOneSlotChangesAnother() {
    try (Replica replica = new Replica(MLP, SHAPE, ReplicaOptions.defaults())) {
      // Class 0 has the weight 0, so only its effect on the others would show
      ImmutableDoubleArray weights = ImmutableDoubleArray.of(0, 1, 1);
      Batch batch = rows(SHAPE, 0);
      double[] expected = sum(replica, batch, ROWS, IN_ORDER, weights);
      for (float value : new float[] {Float.NaN, 1 / 0f, -3e38f, 1e19f, 1e-42f, 0}) {
        for (int row = 0; row < ROWS; row += SHAPE.classes()) {
          Arrays.fill(batch.inputs(), row * SHAPE.features(), (row + 1) * SHAPE.features(), value);
        }
        assertArrayEquals(expected, sum(replica, batch, ROWS, IN_ORDER, weights), "at " + value);
      }
    }
  }

  @Test
  void anExampleOnWhichTheGraphFailsCostsOnlyItself() {
    Model failing = new Altered(SlotClippingTest::failsOnHugeInputs);
    try (Replica replica = new Replica(failing, SHAPE, ReplicaOptions.defaults())) {
      Batch batch = rows(SHAPE, 0);
      batch.inputs()[(ROWS - 1) * SHAPE.features()] = 1e19f;
      // Only the order of additions differs
      assertArrayEquals(
          sum(replica, batch, ROWS - 1, BY_VALUE, NO_WEIGHTS),
          sum(replica, batch, ROWS, BY_VALUE, NO_WEIGHTS),
          1e-12);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void unevenSlotsKeepTheBoundUnlessTheyAreFilledInOrder(boolean inOrder) {
    SlotDraws draws = inOrder ? IN_ORDER : BY_VALUE;
    try (Replica replica =
        new Replica(new Altered(SlotClippingTest::uneven), SHAPE, ReplicaOptions.defaults())) {
      double distance =
          MathArrays.distance(
              sum(replica, rows(SHAPE, 0), ROWS, draws, NO_WEIGHTS),
              sum(replica, rows(SHAPE, 1), ROWS - 1, draws, NO_WEIGHTS));
      assertEquals(inOrder, distance > CLIP * (1 + 1e-9), "distance " + distance);
    }
  }

  @Test
  void realDrawsUseEverySlotAndDifferBetweenCalls() {
    Batch batch = new Batch(SHAPE, 10_000);
    int[] first = SlotDraws.INDEPENDENT.draw(batch, 0, batch.size(), 128);
    // One would be missed with a probability below 1e-30
    assertEquals(128, IntStream.of(first).distinct().count());
    assertFalse(Arrays.equals(first, SlotDraws.INDEPENDENT.draw(batch, 0, batch.size(), 128)));
  }

  @Test
  void convolutionsStayAlone() {
    assertTrue(
        SlotGraph.of(new OpacusCnn(), new DataShape(ImmutableList.of(28, 28, 1), 10)).isEmpty());
  }

  private static double[] sum(
      Replica replica, Batch batch, int count, SlotDraws draws, ImmutableDoubleArray weights) {
    double[] sum = new double[replica.dimension()];
    boolean[] drawn = {false};
    try (GradientComputer lane = replica.lane(SLOTS);
        Parameters parameters = parameters(replica)) {
      lane.drawSlotsWith((examples, from, to, slots) -> {
        drawn[0] = true;
        return draws.draw(examples, from, to, slots);
      });
      lane.isolateExamples(weights);
      lane.addClipped(parameters, batch, count, new Seed(0), CLIP, sum);
    }
    assertTrue(drawn[0], "no slots were used");
    return sum;
  }

  private static Parameters parameters(Replica replica) {
    Random random = new Random(1);
    float[] values = new float[replica.dimension()];
    IntStream.range(0, values.length).forEach(k -> values[k] = (float) random.nextGaussian() / 2);
    return Parameters.copyOf(values);
  }

  /** The rows of one table from a given one on. */
  private static Batch rows(DataShape shape, int first) {
    Batch batch = new Batch(shape, ROWS);
    for (int row = 0; row < ROWS; row++) {
      var random = new Seed(2).derive("row", first + row).random();
      for (int k = 0; k < shape.features(); k++) {
        batch.inputs()[row * shape.features() + k] = (float) random.nextGaussian();
      }
      batch.targets()[row] = (first + row) % SHAPE.classes();
    }
    return batch;
  }

  /** Not every processor's kernels treat slots differently, so this is made to. */
  private static Operand<TFloat32> uneven(Ops tf, Operand<TFloat32> inputs) {
    float[][] signs = new float[SLOTS][];
    Arrays.setAll(signs, slot -> new float[] {slot % 2 == 0 ? 1 : -1});
    return tf.math.mul(inputs, tf.constant(signs));
  }

  /** Takes the rows from the first on, or from far beyond the last. */
  private static Operand<TFloat32> failsOnHugeInputs(Ops tf, Operand<TFloat32> inputs) {
    Operand<TFloat32> squares = tf.linalg.matMul(inputs, inputs, MatMul.transposeA(true));
    Operand<TFloat32> first = tf.slice(tf.reshape(squares, tf.array(-1)), tf.array(0), tf.array(1));
    Operand<TInt32> begin = tf.dtypes.cast(tf.math.mul(first, tf.array(1e-30f, 0)), TInt32.class);
    return tf.reshape(tf.slice(inputs, begin, tf.array(-1, -1)), tf.array(-1, SHAPE.features()));
  }

  /** The net after some operations on its inputs. */
  private record Altered(BiFunction<Ops, Operand<TFloat32>, Operand<TFloat32>> before)
      implements Model, Layered {
    @Override
    public boolean fits(DataShape data) {
      return true;
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return MLP.weights(data);
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      return MLP.outputs(pass, data, before.apply(pass.tf(), inputs));
    }
  }
}
