package dev.garrison.experiments.models;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * Inception-v3. With 1000 classes 27,143,152 parameters, 3,325,800 of them for the auxiliary
 * outputs. Made for images of 299×299; fits images of at least 107 pixels on each side, without
 * auxiliary outputs 75. Immutable, any thread.
 */
@Plugin(
    name = "inception_v3",
    summary = "Inception-v3 for images of at least 107 pixels, made for 299x299",
    paper = "Szegedy et al., CVPR 2016, Rethinking the Inception Architecture; this form: TF-Slim")
public final class InceptionV3 extends AveragedModel {
  private static final String A =
      "1x1 64 ; 1x1 48, 5x5 64 ; 1x1 64, 3x3 96, 3x3 96 ; avg 3, 1x1 %d";
  private static final String B =
      "1x1 192 ; 1x1 %1$d, 1x7 %1$d, 7x1 192"
          + " ; 1x1 %1$d, 7x1 %1$d, 1x7 %1$d, 7x1 %1$d, 1x7 192 ; avg 3, 1x1 192";
  private static final String C =
      "1x1 320 ; 1x1 384, {1x3 384 + 3x1 384}"
          + " ; 1x1 448, 3x3 384, {1x3 384 + 3x1 384} ; avg 3, 1x1 192";

  private final InceptionParts parts;
  private final boolean auxiliary;

  /**
   * @param parts with the user's choices
   * @param auxiliary whether there are auxiliary outputs
   * @throws IllegalArgumentException for another decay of running averages
   */
  public InceptionV3(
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
    Recipe recipe = InceptionParts.recipe(start);
    Layers body =
        recipe
            .layers("stem", "3x3/2V 32, 3x3V 32, 3x3 64, max 3/2V, 1x1V 80, 3x3V 192, max 3/2V")
            .and(recipe.layers("5b", A.formatted(32)))
            .and(recipe.layers("5c", A.formatted(64)))
            .and(recipe.layers("5d", A.formatted(64)))
            .and(recipe.layers("6a", "3x3/2V 384 ; 1x1 64, 3x3 96, 3x3/2V 96 ; max 3/2V"))
            .and(recipe.layers("6b", B.formatted(128)))
            .and(recipe.layers("6c", B.formatted(160)))
            .and(recipe.layers("6d", B.formatted(160)))
            .and(recipe.layers("6e", B.formatted(192)));
    if (auxiliary) {
      body =
          body.and(
              InceptionParts.auxiliary(
                  recipe,
                  start.withKernelsOf(WeightInit.normal(0.01)),
                  5,
                  start.withKernelsOf(WeightInit.normal(0.001)),
                  data.classes()));
    }
    return body.and(
            recipe.layers(
                "7a", "1x1 192, 3x3/2V 320 ; 1x1 192, 1x7 192, 7x1 192, 3x3/2V 192 ; max 3/2V"))
        .and(recipe.layers("7b", C))
        .and(recipe.layers("7c", C))
        .and(parts.end(start, data.classes()));
  }
}
