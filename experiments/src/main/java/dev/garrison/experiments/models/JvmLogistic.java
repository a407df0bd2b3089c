package dev.garrison.experiments.models;

import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.JvmModel;

/** {@link Logistic} as a {@link JvmModel}. Immutable, any thread. */
@Plugin(name = "jvm-logistic", summary = "logistic with faster gradients, which the JVM computes")
public final class JvmLogistic extends LayeredModel implements JvmModel {
  @Override
  protected Layers layers(DataShape data) {
    return Layers.of(new Dense("dense1", data.classes(), false, WeightInit.ZERO_BIAS, true));
  }
}
