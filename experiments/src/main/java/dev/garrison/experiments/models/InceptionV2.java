package dev.garrison.experiments.models;

import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * The net of the paper on batch normalization, which begins with a separable convolution, as
 * TF-Slim has it. With 1000 classes 11,178,336 parameters. Made for images of 224×224; any size
 * fits. Immutable, any thread.
 */
@Plugin(
    name = "inception_v2",
    summary = "the Inception net of the paper on batch normalization, made for images of 224x224",
    paper = "Ioffe and Szegedy, ICML 2015, Batch Normalization; this form: TF-Slim")
public final class InceptionV2 extends AveragedModel {
  private static final int MULTIPLIER = 8;

  private final InceptionParts parts;

  /**
   * @param parts with the user's choices
   * @throws IllegalArgumentException for another decay of running averages
   */
  public InceptionV2(@ArgGroup InceptionParts parts) {
    super(parts.decay());
    this.parts = parts;
  }

  @Override
  protected Layers layers(DataShape data) {
    WeightInit start = WeightInit.VARIANCE_SCALED.decayedBy(parts.weightDecay());
    WeightInit first = WeightInit.normal(1);
    Recipe recipe = InceptionParts.recipe(start);
    return Layers.of(new Depthwise("first", Window.of(7, 2, Border.SAME), MULTIPLIER, first))
        .and(Recipe.rectified(first).layers("second", "1x1 64"))
        .and(recipe.layers("stem", "max 3/2, 1x1 64 ~0.1, 3x3 192, max 3/2"))
        .and(recipe.layers("3b", module(64, 64, 64, 64, 96, "avg", 32)))
        .and(recipe.layers("3c", module(64, 64, 96, 64, 96, "avg", 64)))
        .and(recipe.layers("4a", reduction(128, 160, 64, 96)))
        .and(recipe.layers("4b", module(224, 64, 96, 96, 128, "avg", 128)))
        .and(recipe.layers("4c", module(192, 96, 128, 96, 128, "avg", 128)))
        .and(recipe.layers("4d", module(160, 128, 160, 128, 160, "avg", 96)))
        .and(recipe.layers("4e", module(96, 128, 192, 160, 192, "avg", 96)))
        .and(recipe.layers("5a", reduction(128, 192, 192, 256)))
        .and(recipe.layers("5b", module(352, 192, 320, 160, 224, "avg", 128)))
        .and(recipe.layers("5c", module(352, 192, 320, 192, 224, "max", 128)))
        .and(parts.end(start, data.classes()));
  }

  /** Four paths; the numbers are those of the channels, from left to right in the paper. */
  private static String module(int a, int b, int c, int d, int e, String pool, int f) {
    return "1x1 %d ; 1x1 %d ~0.09, 3x3 %d ; 1x1 %d ~0.09, 3x3 %d, 3x3 %d ; %s 3, 1x1 %d ~0.1"
        .formatted(a, b, c, d, e, e, pool, f);
  }

  /** Three paths that halve height and width. */
  private static String reduction(int b, int c, int d, int e) {
    return "1x1 %d ~0.09, 3x3/2 %d ; 1x1 %d ~0.09, 3x3 %d, 3x3/2 %d ; max 3/2"
        .formatted(b, c, d, e, e);
  }
}
