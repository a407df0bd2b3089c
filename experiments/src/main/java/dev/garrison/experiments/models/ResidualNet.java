package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import java.util.List;

/**
 * The nets of He, Zhang, Ren and Sun 2016 for ImageNet, as torchvision has them: a convolution
 * 7×7×64 at stride 2 and a max-pool 3×3 at stride 2; four stages of residual blocks, with 64, 128,
 * 256 and 512 filters, the first block of each but the first at stride 2; the mean over positions;
 * dense to the classes. A shortcut that changes the shape is a convolution 1×1. Every convolution
 * is followed by a normalization.
 *
 * <p>Convolutions start normal with variance 2 / fanOut, the dense layer uniform on ±1/√fanIn.
 * Immutable, any thread.
 */
abstract class ResidualNet extends LayeredModel {
  static final String NORM_HELP =
      "group: each example by itself, in 32 groups of channels; batch: over the batch"
          + " at hand, in evaluation too; running: over the batch, with running averages"
          + " in evaluation";

  private static final int SMALLEST = 32;
  private static final int CHANNELS = 3;

  private final ResidualStages stages;

  /**
   * @param block the kind of all blocks
   * @param blocks how many each of the four stages has
   */
  ResidualNet(ResidualStages.Block block, List<Integer> blocks, Norm norm) {
    stages =
        new ResidualStages(
            block,
            ImmutableList.copyOf(blocks),
            WeightInit.FAN_OUT_NORMAL,
            name -> Normalization.of(name, norm));
  }

  /** Whether these are colour images with classes, of at least 32×32. */
  @Override
  public final boolean fits(DataShape data) {
    List<Integer> input = data.input();
    return data.isClassification()
        && input.size() == 3
        && input.get(0) >= SMALLEST
        && input.get(1) >= SMALLEST
        && input.get(2) == CHANNELS;
  }

  @Override
  protected final Layers layers(DataShape data) {
    return Layers.none(WeightInit.FAN_IN_UNIFORM)
        .and(ResidualStages.stem(stages.start(), stages.norm()))
        .and(stages.layers(Layers.none()))
        .mean()
        .dense("dense1", data.classes());
  }
}
