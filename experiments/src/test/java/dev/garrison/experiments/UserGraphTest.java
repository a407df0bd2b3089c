package dev.garrison.experiments;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Gather;
import org.tensorflow.op.nn.Conv2d;
import org.tensorflow.op.nn.DepthwiseConv2dNative;
import org.tensorflow.op.nn.LocalResponseNormalization;
import org.tensorflow.op.nn.TopK;
import org.tensorflow.types.TFloat32;

/** The gradients of graphs that users write with TensorFlow's operations. */
class UserGraphTest {
  private static final ImmutableList<Long> ONES = ImmutableList.of(1L, 1L, 1L, 1L);
  private static final ImmutableList<Long> TWOS = ImmutableList.of(1L, 2L, 2L, 1L);

  private static Operand<TFloat32> image(Ops tf, Operand<TFloat32> x) {
    return tf.reshape(x, tf.array(1, 4, 4, 4));
  }

  private static Operand<TFloat32> kernel(Ops tf, Operand<TFloat32> x) {
    return tf.reshape(x, tf.array(2, 2, 4, 4));
  }

  private static Named<SmallGraph> graph(
      String name, BiFunction<Ops, Operand<TFloat32>, Operand<TFloat32>> operations) {
    return Named.of(name, SmallGraph.of(operations));
  }

  static Stream<Named<SmallGraph>> graphs() {
    return Stream.of(
        graph(
            "dilated",
            (tf, x) ->
                tf.nn.conv2d(image(tf, x), kernel(tf, x), ONES, "SAME", Conv2d.dilations(TWOS))),
        graph(
            "dilated along one axis",
            (tf, x) ->
                tf.nn.conv2d(
                    image(tf, x), kernel(tf, x), ONES, "VALID", Conv2d.dilations(1L, 1L, 3L, 1L))),
        graph(
            "dilated with strides",
            (tf, x) ->
                tf.nn.conv2d(image(tf, x), kernel(tf, x), TWOS, "SAME", Conv2d.dilations(TWOS))),
        graph(
            "dilated, with a batch and unused pixels",
            (tf, x) ->
                tf.nn.conv2d(
                    tf.reshape(x, tf.array(2, 8, 2, 2)),
                    tf.reshape(x, tf.array(2, 1, 2, 16)),
                    List.of(1L, 3L, 1L, 1L),
                    "VALID",
                    Conv2d.dilations(TWOS))),
        graph(
            "padded",
            (tf, x) ->
                tf.nn.conv2d(
                    image(tf, x),
                    kernel(tf, x),
                    ONES,
                    "EXPLICIT",
                    Conv2d.explicitPaddings(0L, 0L, 1L, 0L, 0L, 1L, 0L, 0L))),
        graph(
            "causal",
            (tf, x) ->
                tf.nn.conv2d(
                    image(tf, x),
                    kernel(tf, x),
                    ONES,
                    "EXPLICIT",
                    Conv2d.dilations(TWOS).explicitPaddings(0L, 0L, 2L, 0L, 2L, 0L, 0L, 0L))),
        graph("logSoftmax of a cube", (tf, x) -> tf.nn.logSoftmax(x)),
        graph("logSoftmax of a vector", (tf, x) -> tf.nn.logSoftmax(tf.reshape(x, tf.array(64)))),
        graph(
            "AlexNet's normalization",
            (tf, x) ->
                tf.nn.localResponseNormalization(
                    image(tf, x),
                    LocalResponseNormalization.depthRadius(2L).bias(2f).alpha(1e-4f).beta(0.75f))),
        graph(
            "strong normalization",
            (tf, x) ->
                tf.nn.localResponseNormalization(
                    image(tf, x), LocalResponseNormalization.depthRadius(1L).alpha(2f))),
        graph(
            "sparse cross-entropy",
            (tf, x) ->
                tf.nn
                    .sparseSoftmaxCrossEntropyWithLogits(
                        tf.reshape(x, tf.array(4, 16)), tf.array(0, 7, 7, 15))
                    .loss()),
        graph(
            "gather on the last axis", (tf, x) -> tf.gather(x, tf.array(1, 1, 3), tf.constant(-1))),
        graph(
            "gather with longs",
            (tf, x) -> tf.gather(x, tf.constant(new long[][] {{1, 1}, {0, 3}}), tf.constant(-2L))),
        graph("gather of one position", (tf, x) -> tf.gather(x, tf.constant(2), tf.constant(-3))),
        graph(
            "gather of the largest",
            (tf, x) ->
                tf.gather(
                    x,
                    tf.nn.topK(tf.stopGradient(x), tf.constant(2), new TopK.Options[0]).indices(),
                    tf.constant(-1),
                    Gather.batchDims(2L))),
        graph(
            "paths around corrected operations",
            (tf, x) -> {
              Operand<TFloat32> sum = tf.math.tanh(x);
              for (int block = 0; block < 3; block++) {
                Operand<TFloat32> inner = tf.math.sin(sum);
                Operand<TFloat32> both =
                    tf.math.add(tf.nn.logSoftmax(tf.nn.logSoftmax(inner)), tf.nn.logSoftmax(sum));
                sum =
                    tf.math.add(
                        tf.reshape(sum, tf.shape(both)),
                        tf.math.mul(tf.math.exp(both), tf.math.mul(inner, x)));
              }
              return tf.math.sub(sum, tf.stopGradient(tf.onesLike(tf.nn.logSoftmax(sum))));
            }));
  }

  private static float loss(GradientComputer lane, float[] point, float[] gradient) {
    try (Parameters parameters = Parameters.copyOf(point)) {
      return lane.gradient(
          parameters, new Batch(SmallGraph.DATA, 1), new Seed(0), gradient, new float[0]);
    }
  }

  @ParameterizedTest
  @MethodSource("graphs")
  void theGradientIsTheSlopeOfTheLoss(SmallGraph model) {
    try (Replica replica = model.replica();
        GradientComputer lane = replica.lane(1)) {
      float[] point = replica.initialParameters(new Seed(1));
      float[] gradient = new float[point.length];
      loss(lane, point, gradient);
      float[] slopes = new float[point.length];
      for (int k = 0; k < point.length; k++) {
        float[] moved = point.clone();
        moved[k] += 0.002f;
        float above = loss(lane, moved, new float[point.length]);
        moved[k] -= 0.004f;
        slopes[k] = (above - loss(lane, moved, new float[point.length])) / 0.004f;
      }
      // Differences of floats have two or three digits, and the faults are over 50%
      assertArrayEquals(slopes, gradient, 0.02f * Floats.max(slopes));
    }
  }

  @Test
  void aMissingGradientNamesTheModelTheOperationAndAnotherSpelling() {
    assertEquals(
        "model dev.garrison.experiments.SmallGraph: TensorFlow Java has no gradient of OnesLike; write tf.stopGradient(tf.onesLike(x))",
        assertThrows(
                UserException.class,
                SmallGraph.of((tf, x) -> tf.math.sub(tf.onesLike(x), x))::replica)
            .getMessage());
    SmallGraph depthwise =
        SmallGraph.of((tf, x) ->
            tf.nn.depthwiseConv2dNative(
                image(tf, x), kernel(tf, x), ONES, "SAME", DepthwiseConv2dNative.dilations(TWOS)));
    assertTrue(
        assertThrows(UserException.class, depthwise::replica)
            .getMessage()
            .contains("spaceToBatchNd"));
  }

  private static float lossWith(Consumer<Pass> term) {
    SmallGraph model =
        new SmallGraph((pass, x) -> {
          term.accept(pass);
          return x;
        });
    try (Replica replica = model.replica();
        GradientComputer lane = replica.lane(1)) {
      return loss(lane, new float[64], new float[64]);
    }
  }

  @Test
  void aPenaltyCountsWithoutACallOfIsTraining() {
    assertEquals(5, lossWith(pass -> pass.penalty(pass.tf().constant(5f))));
  }

  @Test
  void auxiliaryOutputsCountWithoutACallOfIsTraining() {
    assertEquals(12, lossWith(pass -> pass.auxiliary(pass.tf().constant(new float[][] {{2}}), 3)));
  }
}
