package dev.garrison.experiments.models;

import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Pass;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * Inception-ResNet-v2. With 1000 classes 59,179,952 parameters at 299×299, 3,366,760 of them for
 * the auxiliary outputs, whose number depends on the size. For images of at least 107 pixels on
 * each side, without auxiliary outputs 75. Immutable, any thread.
 */
@Plugin(
    name = "inception_resnet_v2",
    summary = "Inception-ResNet-v2 for images of at least 107 pixels, made for 299x299",
    paper = "Szegedy, Ioffe, Vanhoucke and Alemi, AAAI 2017; this form: TF-Slim")
public final class InceptionResnetV2 extends AveragedModel {
  private final InceptionParts parts;
  private final boolean auxiliary;

  /**
   * @param parts with the user's choices
   * @param auxiliary whether there are auxiliary outputs
   * @throws IllegalArgumentException for another decay of running averages
   */
  public InceptionResnetV2(
      @ArgGroup InceptionParts parts,
      @Arg(name = "aux", value = "true", help = "whether to train the auxiliary classifier too")
          boolean auxiliary) {
    super(parts.decay());
    this.parts = parts;
    this.auxiliary = auxiliary;
  }

  @Override
  protected Layers layers(DataShape data) {
    WeightInit start = WeightInit.GLOROT.decayedBy(parts.weightDecay()).withDecayOfBiases();
    Recipe recipe = InceptionParts.recipe(start);
    Layers body =
        recipe
            .layers("stem", "3x3/2V 32, 3x3V 32, 3x3 64, max 3/2V, 1x1V 80, 3x3V 192, max 3/2V")
            .and(
                recipe.layers(
                    "5b", "1x1 96 ; 1x1 48, 5x5 64 ; 1x1 64, 3x3 96, 3x3 96 ; avg 3, 1x1 64"));
    for (int i = 1; i <= 10; i++) {
      String paths = "1x1 32 ; 1x1 32, 3x3 32 ; 1x1 32, 3x3 48, 3x3 64";
      body = body.and(residual(recipe, "block35." + i, paths, 320, 0.17f)).relu();
    }
    body = body.and(recipe.layers("6a", "3x3/2V 384 ; 1x1 256, 3x3 256, 3x3/2V 384 ; max 3/2V"));
    for (int i = 1; i <= 20; i++) {
      String paths = "1x1 192 ; 1x1 128, 1x7 160, 7x1 192";
      body = body.and(residual(recipe, "block17." + i, paths, 1088, 0.1f)).relu();
    }
    if (auxiliary) {
      body =
          body.and(
              InceptionParts.auxiliary(recipe, start, Integer.MAX_VALUE, start, data.classes()));
    }
    body =
        body.and(
            recipe.layers(
                "7a",
                "1x1 256, 3x3/2V 384 ; 1x1 256, 3x3/2V 288 ; 1x1 256, 3x3 288, 3x3/2V 320"
                    + " ; max 3/2V"));
    String paths = "1x1 192 ; 1x1 192, 1x3 224, 3x1 256";
    for (int i = 1; i < 10; i++) {
      body = body.and(residual(recipe, "block8." + i, paths, 2080, 0.2f)).relu();
    }
    return body.and(residual(recipe, "block8.10", paths, 2080, 1))
        .and(recipe.layers("7b", "1x1 1536"))
        .and(parts.end(start, data.classes()));
  }

  /** The input and a share of what paths and a convolution 1×1 back to its width make of it. */
  private static Layer residual(
      Recipe recipe, String name, String paths, int channels, float share) {
    return new Sum(
        recipe
            .layers(name, paths)
            .and(Recipe.linear(recipe.start()).layers(name + ".up", "1x1 " + channels))
            .and(new Scaled(share)),
        Layers.none());
  }

  /** Every value times the same factor. */
  private record Scaled(float factor) implements ElementwiseLayer {
    @Override
    public Operand<TFloat32> apply(
        Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
      Ops tf = pass.tf();
      return tf.math.mul(input, tf.constant(factor));
    }
  }
}
