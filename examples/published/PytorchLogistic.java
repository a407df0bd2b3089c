import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Initializer;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** The model of ecl-isvr.causes.json: logistic regression with PyTorch's initial weights. */
@Plugin(name = "pytorch-logistic", summary = "one linear layer that starts as in PyTorch")
public final class PytorchLogistic implements Model {
  @Override
  public boolean fits(DataShape data) {
    return data.isClassification() && data.targets() == 1;
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    Initializer uniform = Initializers.fanInUniform(data.features());
    return ImmutableList.of(
        new Weight("kernel", ImmutableList.of(data.features(), data.classes()), uniform),
        new Weight("bias", ImmutableList.of(data.classes()), uniform));
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    Operand<TFloat32> kernel = pass.weight();
    Operand<TFloat32> bias = pass.weight();
    Operand<TFloat32> rows = tf.reshape(inputs, tf.array(-1, data.features()));
    return tf.nn.biasAdd(tf.linalg.matMul(rows, kernel), bias);
  }
}
