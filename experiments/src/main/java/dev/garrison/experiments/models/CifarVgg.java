package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * VGG with batch normalization and one dense layer, as DETOX trains it on CIFAR. With 10 classes
 * vgg11 has 9,231,114 parameters, vgg13 9,416,010, vgg16 14,728,266 and vgg19 20,040,522; for
 * images of 32 to 63 pixels on each side. Immutable, any thread.
 */
@Plugin(
    name = "cifar-vgg",
    aliases = "vgg{depth}",
    summary = "VGG with batch normalization for images of 32 to 63 pixels: vgg11, 13, 16, 19",
    paper = "Simonyan and Zisserman, ICLR 2015; this form: Rajput et al., NeurIPS 2019, DETOX")
public final class CifarVgg extends AveragedModel {
  private static final ImmutableMap<Integer, ImmutableList<Integer>> COUNTS =
      ImmutableMap.of(
          11, ImmutableList.of(1, 1, 2, 2, 2),
          13, ImmutableList.of(2, 2, 2, 2, 2),
          16, ImmutableList.of(2, 2, 3, 3, 3),
          19, ImmutableList.of(2, 2, 4, 4, 4));

  private final ImmutableList<Integer> counts;

  /**
   * @param depth 11, 13, 16 or 19
   * @param averages how fast they follow
   * @throws IllegalArgumentException for another depth or decay
   */
  public CifarVgg(
      @Arg(name = "depth", value = "11", help = "layers with weights in the paper: 11, 13, 16, 19")
          int depth,
      @ArgGroup TorchAverages averages) {
    super(averages.decay());
    counts = Choice.of("depth", depth, COUNTS);
  }

  @Override
  protected Layers layers(DataShape data) {
    Recipe recipe =
        new Recipe(
            WeightInit.FAN_OUT_NORMAL,
            true,
            name -> Layers.of(BatchNormalization.of(name + ".norm")).relu());
    return Layers.none(WeightInit.SMALL_NORMAL)
        .and(Vgg.stages(recipe, counts))
        .and(new OnePosition())
        .dense("logits", data.classes());
  }
}
