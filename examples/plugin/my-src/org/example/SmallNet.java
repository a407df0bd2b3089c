package org.example;

import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.models.LayeredModel;
import dev.garrison.experiments.models.Layers;

/** A classifier whose weights and gradients follow from its layers. */
@Plugin(name = "small-net", summary = "one convolution and one dense layer")
public final class SmallNet extends LayeredModel {
  @Override
  protected Layers layers(DataShape data) {
    return Layers.none().conv("features", 3, 4).relu().maxPool().dense("classes", data.classes());
  }
}
