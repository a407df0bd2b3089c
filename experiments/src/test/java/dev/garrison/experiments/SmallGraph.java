package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import java.util.function.BiFunction;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** A regression whose only weight, of shape [4, 4, 4], passes through some operations. */
record SmallGraph(BiFunction<Pass, Operand<TFloat32>, Operand<TFloat32>> body) implements Model {
  static final DataShape DATA = new DataShape(ImmutableList.of(1), 0);

  static SmallGraph of(BiFunction<Ops, Operand<TFloat32>, Operand<TFloat32>> operations) {
    return new SmallGraph((pass, x) -> operations.apply(pass.tf(), x));
  }

  Replica replica() {
    return new Replica(this, DATA, ReplicaOptions.defaults());
  }

  @Override
  public boolean fits(DataShape data) {
    return true;
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    return ImmutableList.of(
        new Weight("cube", ImmutableList.of(4, 4, 4), Initializers.normal(0.5)));
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    Operand<TFloat32> values = tf.reshape(body.apply(pass, pass.weight()), tf.array(-1));
    float[] mix = new float[(int) values.shape().size()];
    for (int k = 0; k < mix.length; k++) {
      mix[k] = (float) Math.sin(1.0 + k * k);
    }
    return tf.math.add(inputs, tf.reduceSum(tf.math.mul(values, tf.constant(mix)), tf.constant(0)));
  }
}
