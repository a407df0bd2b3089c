package dev.garrison.experiments.models;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * Inception-v4. With 1000 classes 46,006,800 parameters at 299×299, 3,358,568 of them for the
 * auxiliary outputs, whose number depends on the size. For images of at least 107 pixels on each
 * side, without auxiliary outputs 75. Immutable, any thread.
 */
@Plugin(
    name = "inception_v4",
    summary = "Inception-v4 for images of at least 107 pixels, made for 299x299",
    paper = "Szegedy, Ioffe, Vanhoucke and Alemi, AAAI 2017; this form: TF-Slim")
public final class InceptionV4 extends AveragedModel {
  private static final String A =
      "1x1 96 ; 1x1 64, 3x3 96 ; 1x1 64, 3x3 96, 3x3 96 ; avg 3, 1x1 96";
  private static final String B =
      "1x1 384 ; 1x1 192, 1x7 224, 7x1 256"
          + " ; 1x1 192, 7x1 192, 1x7 224, 7x1 224, 1x7 256 ; avg 3, 1x1 128";
  private static final String C =
      "1x1 256 ; 1x1 384, {1x3 256 + 3x1 256}"
          + " ; 1x1 384, 3x1 448, 1x3 512, {1x3 256 + 3x1 256} ; avg 3, 1x1 256";

  private final InceptionParts parts;
  private final boolean auxiliary;

  /**
   * @param parts with the user's choices
   * @param auxiliary whether there are auxiliary outputs
   * @throws IllegalArgumentException for another decay of running averages
   */
  public InceptionV4(
      @ArgGroup InceptionParts parts,
      @Arg(name = "aux", value = "true", help = "whether to train the auxiliary classifier too")
          boolean auxiliary) {
    super(parts.decay());
    this.parts = parts;
    this.auxiliary = auxiliary;
  }

  @Override
  protected Layers layers(DataShape data) {
    WeightInit start = WeightInit.VARIANCE_SCALED.decayedBy(parts.weightDecay());
    WeightInit last = start.withKernelsOf(WeightInit.GLOROT);
    Recipe recipe = InceptionParts.recipe(start);
    Layers body =
        recipe
            .layers("stem", "3x3/2V 32, 3x3V 32, 3x3 64")
            .and(recipe.layers("3a", "max 3/2V ; 3x3/2V 96"))
            .and(recipe.layers("4a", "1x1 64, 3x3V 96 ; 1x1 64, 1x7 64, 7x1 64, 3x3V 96"))
            .and(recipe.layers("5a", "3x3/2V 192 ; max 3/2V"));
    for (char at = 'b'; at <= 'e'; at++) {
      body = body.and(recipe.layers("5" + at, A));
    }
    body = body.and(recipe.layers("6a", "3x3/2V 384 ; 1x1 192, 3x3 224, 3x3/2V 256 ; max 3/2V"));
    for (char at = 'b'; at <= 'h'; at++) {
      body = body.and(recipe.layers("6" + at, B));
    }
    if (auxiliary) {
      body =
          body.and(
              InceptionParts.auxiliary(recipe, start, Integer.MAX_VALUE, last, data.classes()));
    }
    body =
        body.and(
            recipe.layers(
                "7a", "1x1 192, 3x3/2V 192 ; 1x1 256, 1x7 256, 7x1 320, 3x3/2V 320 ; max 3/2V"));
    for (char at = 'b'; at <= 'd'; at++) {
      body = body.and(recipe.layers("7" + at, C));
    }
    return body.and(parts.end(last, data.classes()));
  }
}
