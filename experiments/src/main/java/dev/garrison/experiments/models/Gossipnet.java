package dev.garrison.experiments.models;

import dev.garrison.core.Arg;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import java.util.OptionalInt;

/**
 * The net of the study of self-centred clipping. It has the weights of {@link Torchnet}, but no
 * ReLU after the second convolution, and its first dropout drops whole channels. Immutable, any
 * thread.
 */
@Plugin(
    name = "gossipnet",
    summary =
        "torchnet as the study of clipped gossip has it: one ReLU fewer, channels dropped whole",
    paper =
        "He, Karimireddy, Jaggi 2022, Byzantine-Robust Decentralized Learning via ClippedGossip")
public final class Gossipnet extends LayeredModel {
  private final OptionalInt masks;

  /**
   * @param masks seed of dropout masks that all steps and workers share, as in the published runs
   */
  public Gossipnet(
      @Arg(
              name = "masks",
              help = "seed of dropout masks that never change; unset: new ones at each step")
          OptionalInt masks) {
    this.masks = masks;
  }

  @Override
  protected Layers layers(DataShape data) {
    return Layers.none(WeightInit.FAN_IN_UNIFORM)
        .conv("conv1", 3, 32)
        .relu()
        .conv("conv2", 3, 64)
        .maxPool()
        .and(new Dropout(0.25f, true, masks))
        .denseRelu("dense1", 128)
        .and(new Dropout(0.5f, false, masks))
        .dense("dense2", data.classes());
  }
}
