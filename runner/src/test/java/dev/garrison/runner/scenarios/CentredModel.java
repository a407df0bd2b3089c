package dev.garrison.runner.scenarios;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** The smallest model with running averages: the means of its inputs, which it subtracts. */
@Plugin(name = "centred", summary = "centred inputs times a matrix")
public final class CentredModel implements Model {
  /** Four features, and so four running averages. */
  static final String EXPERIMENT =
      "blobs,features:4,classes:3,batch-size:4,model:" + CentredModel.class.getName();

  @Override
  public boolean fits(DataShape data) {
    return true;
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    return ImmutableList.of(new Weight("matrix", ImmutableList.of(4, 3), Initializers.zeros()));
  }

  @Override
  public ImmutableList<Weight> state(DataShape data) {
    return ImmutableList.of(new Weight("mean", ImmutableList.of(4), Initializers.zeros()));
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    Operand<TFloat32> mean =
        pass.isTraining() ? tf.math.mean(inputs, tf.constant(0)) : pass.state();
    if (pass.isTraining()) {
      pass.report(mean);
    }
    return tf.linalg.matMul(tf.math.sub(inputs, mean), pass.weight());
  }
}
