package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Pass;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.traits.Layered;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** A net that is layers one after the other: its class has to say which. Immutable, any thread. */
public abstract class LayeredModel implements Model, Layered {
  /** The layers for data that fit. */
  protected abstract Layers layers(DataShape data);

  /** Classifications with examples that pass through every layer. */
  @Override
  public boolean fits(DataShape data) {
    return data.isClassification()
        && data.targets() == 1
        && layers(data).outputShape(data.input()).isPresent();
  }

  @Override
  public final ImmutableList<Weight> weights(DataShape data) {
    return layers(data).weights(data.input());
  }

  @Override
  public final ImmutableList<Weight> state(DataShape data) {
    return layers(data).state(data.input());
  }

  @Override
  public final Operand<TFloat32> outputs(Pass pass, DataShape data, Operand<TFloat32> inputs) {
    return layers(data).outputs(pass, inputs, data.input(), 0);
  }
}
