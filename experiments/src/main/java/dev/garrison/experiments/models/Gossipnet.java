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
  private final OptionalInt torchSeed;

  /**
   * @param masks seed of dropout masks that all steps and workers share, as in the published runs
   * @param torchSeed takes the first weights and such masks from PyTorch's generators
   * @throws IllegalArgumentException if both are given
   */
  public Gossipnet(
      @Arg(
              name = "masks",
              help = "seed of dropout masks that never change; unset: new ones at each step")
          OptionalInt masks,
      @Arg(
              name = "pytorch-seed",
              min = 0,
              help =
                  "take the initial weights and unchanging masks that PyTorch draws with this seed;"
                      + " unset: our own")
          OptionalInt torchSeed) {
    if (masks.isPresent() && torchSeed.isPresent()) {
      throw new IllegalArgumentException("masks, pytorch-seed: give one of the two, not both");
    }
    this.torchSeed = torchSeed;
    this.masks = masks;
  }

  @Override
  protected Layers layers(DataShape data) {
    if (torchSeed.isEmpty()) {
      return layers(data, new Dropout(0.25f, true, masks), new Dropout(0.5f, false, masks));
    }
    int seed = torchSeed.getAsInt();
    Layers net = layers(data, new TorchDropout(0.25f, seed, 0), new TorchDropout(0.5f, seed, 1));
    return Layers.of(new TorchStart(net, seed));
  }

  private static Layers layers(DataShape data, Layer channelDropout, Layer unitDropout) {
    return Layers.none(WeightInit.FAN_IN_UNIFORM)
        .conv("conv1", 3, 32)
        .relu()
        .conv("conv2", 3, 64)
        .maxPool()
        .and(channelDropout)
        .denseRelu("dense1", 128)
        .and(unitDropout)
        .dense("dense2", data.classes());
  }
}
