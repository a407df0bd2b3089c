package dev.garrison.sites.member;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Reason;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TensorFlowException;

/**
 * Under a budget, an example on which the model fails counts as zero. A model that fails on every
 * single example would thus spend the budget on noise, so it is tried on a blank one first.
 */
final class ModelTrial {
  private ModelTrial() {}

  /** Uses neither an example of the site nor the server's weights. */
  static void check(Model model, DataShape shape) {
    try (Replica replica = new Replica(model, shape, new ReplicaOptions(1, false, 0, 0));
        GradientComputer lane = replica.lane(1);
        Parameters zeros = Parameters.copyOf(new float[replica.dimension()])) {
      lane.gradient(zeros, new Batch(shape, 1), new Seed(0), new float[replica.dimension()]);
    } catch (TensorFlowException | TFInvalidArgumentException e) {
      throw new UserException(
          "a privacy budget computes each example alone, and the model fails on a batch of one (%s); correct the model"
              .formatted(Escape.excerpt(Reason.of(e))),
          e);
    }
  }
}
