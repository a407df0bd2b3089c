package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * VGG for ImageNet. With 1000 classes vgg_a has 132,863,336 parameters, vgg_16 138,357,544 and
 * vgg_19 143,667,240; for images of 224 to 255 pixels on each side. Immutable, any thread.
 */
@Plugin(
    name = "vgg",
    aliases = "vgg_{depth}",
    summary = "VGG for images of 224 to 255 pixels: vgg_a, vgg_16, vgg_19",
    paper = "Simonyan and Zisserman, ICLR 2015; this form: TF-Slim")
public final class Vgg extends LayeredModel {
  private static final ImmutableMap<String, ImmutableList<Integer>> COUNTS =
      ImmutableMap.of(
          "a", ImmutableList.of(1, 1, 2, 2, 2),
          "16", ImmutableList.of(2, 2, 3, 3, 3),
          "19", ImmutableList.of(2, 2, 4, 4, 4));

  private static final ImmutableList<Integer> FILTERS = ImmutableList.of(64, 128, 256, 512, 512);

  private final ImmutableList<Integer> counts;
  private final FullTail tail;

  /**
   * @param depth a, 16 or 19
   * @param tail with the user's choices
   * @throws IllegalArgumentException for another depth
   */
  public Vgg(
      @Arg(name = "depth", value = "16", help = "layers with weights: a (11), 16 or 19")
          String depth,
      @ArgGroup FullTail tail) {
    counts = Choice.of("depth", depth, COUNTS);
    this.tail = tail;
  }

  @Override
  protected Layers layers(DataShape data) {
    WeightInit start = WeightInit.GLOROT.decayedBy(tail.weightDecay());
    return stages(Recipe.rectified(start), counts)
        .and(tail.layers("7x7V 4096", start, data.classes()));
  }

  /**
   * Returns the convolutions of Simonyan and Zisserman 2015: five stages of convolutions 3×3 with
   * 64, 128, 256, 512 and 512 filters, and a max-pool 2 behind each.
   *
   * @param counts convolutions in each stage
   */
  static Layers stages(Recipe recipe, ImmutableList<Integer> counts) {
    Layers layers = Layers.none();
    for (int i = 0; i < FILTERS.size(); i++) {
      String convolutions = ("3x3 " + FILTERS.get(i) + ", ").repeat(counts.get(i));
      layers = layers.and(recipe.layers("stage" + (i + 1), convolutions + "max 2/2V"));
    }
    return layers;
  }
}
