package dev.garrison.runner.scenarios;

import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.models.LayeredModel;
import dev.garrison.experiments.models.Layers;

/** A model as somebody else might write it. */
@Plugin(name = "own-model", summary = "one small hidden layer")
public final class OwnModel extends LayeredModel {
  @Override
  protected Layers layers(DataShape data) {
    return Layers.none().denseRelu("hidden", 8).dense("out", data.classes());
  }
}
