package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginKind;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

public interface Model {
  PluginKind<Model> KIND = PluginKind.of("model", Model.class);

  boolean fits(DataShape data);

  ImmutableList<Weight> weights(DataShape data);

  Operand<TFloat32> outputs(
      Ops tf, DataShape data, Operand<TFloat32> inputs, List<Operand<TFloat32>> weights);
}
