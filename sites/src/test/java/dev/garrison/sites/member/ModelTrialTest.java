package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Initializers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import org.junit.jupiter.api.Test;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

class ModelTrialTest {
  @Test
  void aModelThatNeedsSeveralExamplesIsRefused() {
    DataShape shape = new DataShape(ImmutableList.of(1), 2);
    ModelTrial.check(new FixedBatch(1), shape);
    String message =
        assertThrows(UserException.class, () -> ModelTrial.check(new FixedBatch(32), shape))
            .getMessage();
    assertTrue(message.contains("fails on a batch of one"), message);
  }

  private record FixedBatch(int size) implements Model {
    @Override
    public boolean fits(DataShape data) {
      return true;
    }

    @Override
    public ImmutableList<Weight> weights(DataShape data) {
      return ImmutableList.of(
          new Weight("matrix", ImmutableList.of(1, 2), Initializers.normal(0.1)));
    }

    @Override
    public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
      Ops tf = pass.tf();
      return tf.linalg.matMul(tf.reshape(inputs, tf.array(size, 1)), pass.weight());
    }
  }
}
