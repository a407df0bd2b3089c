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
import org.tensorflow.types.TFloat32;

/** A minimal gated recurrent unit, unrolled over a window. It has 672 weights for three classes. */
final class GatedNet implements Model {
  static final int READINGS = 12;
  static final int SENSORS = 3;
  private static final int UNITS = 16;

  @Override
  public boolean fits(DataShape data) {
    return data.features() == READINGS * SENSORS && data.isClassification();
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    int inputs = SENSORS + UNITS;
    return ImmutableList.of(
        new Weight("gate", ImmutableList.of(inputs, UNITS), Initializers.heNormal(inputs)),
        new Weight("cell", ImmutableList.of(inputs, UNITS), Initializers.heNormal(inputs)),
        new Weight("bias", ImmutableList.of(UNITS), Initializers.normal(0.5)),
        new Weight("dense", ImmutableList.of(UNITS, data.classes()), Initializers.heNormal(UNITS)));
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    Operand<TFloat32> gate = pass.weight();
    Operand<TFloat32> cell = pass.weight();
    Operand<TFloat32> bias = pass.weight();
    Operand<TFloat32> dense = pass.weight();
    Operand<TFloat32> state =
        tf.linalg.matMul(inputs, tf.constant(new float[data.features()][UNITS]));
    for (Operand<TFloat32> reading : tf.split(tf.constant(1), inputs, (long) READINGS)) {
      Operand<TFloat32> both = tf.concat(List.of(reading, state), tf.constant(1));
      Operand<TFloat32> share = tf.math.sigmoid(tf.linalg.matMul(both, gate));
      Operand<TFloat32> next = tf.math.tanh(tf.nn.biasAdd(tf.linalg.matMul(both, cell), bias));
      state = tf.math.add(state, tf.math.mul(share, tf.math.sub(next, state)));
    }
    return tf.linalg.matMul(state, dense);
  }
}
