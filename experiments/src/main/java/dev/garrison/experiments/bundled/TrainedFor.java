package dev.garrison.experiments.bundled;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.experiments.traits.WrappedModel;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * A model with another objective than its own. Immutable.
 *
 * @param model the model
 * @param objective what it is trained for
 */
record TrainedFor(Model model, Objective objective) implements Model, WrappedModel {
  @Override
  public Objective objective(DataShape data) {
    return objective;
  }

  @Override
  public boolean fits(DataShape data) {
    return model.fits(data);
  }

  @Override
  public ImmutableList<Weight> weights(DataShape data) {
    return model.weights(data);
  }

  @Override
  public ImmutableList<Weight> state(DataShape data) {
    return model.state(data);
  }

  @Override
  public double stateDecay() {
    return model.stateDecay();
  }

  @Override
  public Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    return model.outputs(pass, data, inputs);
  }

  @Override
  public Class<?> origin() {
    return model.getClass();
  }
}
