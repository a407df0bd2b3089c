package org.example;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.nn.Conv2d;
import org.tensorflow.types.TFloat32;

/** A dilated convolution over time, the maximum of each filter, and a dense layer. */
public final class DilatedNet implements Model {
  private static final int TAPS = 4;
  private static final int FILTERS = 16;

  @Override
  public boolean fits(DataShape data) {
    return data.isClassification() && data.targets() == 1;
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    return ImmutableList.of(
        new Weight("filters", ImmutableList.of(1, TAPS, 1, FILTERS), Initializers.heNormal(TAPS)),
        new Weight("dense", ImmutableList.of(FILTERS, data.classes()), Initializers.zeros()),
        new Weight("bias", ImmutableList.of(data.classes()), Initializers.zeros()));
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    Operand<TFloat32> filters = pass.weight();
    Operand<TFloat32> dense = pass.weight();
    Operand<TFloat32> bias = pass.weight();
    pass.penalty(tf.math.mul(tf.constant(1e-4f), tf.nn.l2Loss(dense)));

    Operand<TFloat32> signal = tf.reshape(inputs, tf.array(-1, 1, data.features(), 1));
    Operand<TFloat32> matches =
        tf.nn.conv2d(
            signal, filters, List.of(1L, 1L, 1L, 1L), "SAME", Conv2d.dilations(1L, 1L, 2L, 1L));
    Operand<TFloat32> best = tf.reduceMax(matches, tf.array(1, 2));
    return tf.nn.biasAdd(tf.linalg.matMul(best, dense), bias);
  }
}
