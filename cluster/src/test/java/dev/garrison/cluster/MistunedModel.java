package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * A linear model whose tuned graph is wrong on every processor: the tuning believes a false note
 * about a shape.
 */
@Plugin(name = "mistuned", summary = "right as written, and wrong when tuned")
public final class MistunedModel implements Model {
  @Override
  public boolean fits(DataShape data) {
    return data.isClassification();
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    return ImmutableList.of(
        new Weight(
            "matrix",
            ImmutableList.of(data.features() + 1, data.classes()),
            Initializers.normal(0.1)));
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    Ops tf = pass.tf();
    Operand<TInt32> oneValue =
        tf.scope()
            .opBuilder("Identity", "noted")
            .addInput(tf.unique(tf.array(5, 5), tf.array(0)).y())
            .setAttr("_output_shapes", new Shape[] {Shape.of(2)})
            .build()
            .output(0);
    Operand<TFloat32> withBias =
        tf.pad(
            tf.reshape(inputs, tf.array(-1, data.features())),
            tf.constant(new int[][] {{0, 0}, {0, 1}}),
            tf.constant(1f));
    return tf.math.mul(
        tf.linalg.matMul(withBias, pass.weight()),
        tf.dtypes.cast(tf.shape(oneValue), TFloat32.class));
  }
}
