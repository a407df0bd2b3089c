package dev.garrison.experiments.models;

import dev.garrison.core.Arg;

/**
 * What the Inception nets share, and what the user chooses about it. Immutable.
 *
 * @param keep of dropout, in (0, 1]
 * @param weightDecay λ of kernels, at least 0
 * @param decay how much of a running average stays at a step, in [0, 1)
 */
public record InceptionParts(
    @Arg(
            name = "keep",
            value = "0.8",
            min = 0.001,
            max = 1,
            help = "share of the values that dropout keeps")
        double keep,
    @Arg(
            name = "weight-decay",
            value = "0.00004",
            min = 0,
            help = "L2 penalty on kernels, times half their squares")
        double weightDecay,
    @Arg(
            name = "bn-decay",
            value = "0.9997",
            min = 0,
            max = 1,
            help = "decay of batch normalization's running averages, below 1")
        double decay) {
  private static final float EPSILON = 0.001f;
  private static final float SHARE = 0.4f;

  /** Convolutions, normalized without a scale and rectified. */
  static Recipe recipe(WeightInit start) {
    return Recipe.normalized(
        start, name -> new BatchNormalization(name, false, EPSILON), Layers.none().relu());
  }

  /** The mean over positions, dropout, and a dense layer that starts as given. */
  Layers end(WeightInit start, int classes) {
    return Layers.none(start).mean().keep(keep).dense("logits", classes);
  }

  /**
   * A second end in the middle of the net, for training: a pool, a convolution 1×1×128, one that
   * covers the map, and a dense layer.
   *
   * @param covering starts the covering convolution
   * @param most height and width that it has at most
   * @param last starts the dense layer
   */
  static Layer auxiliary(
      Recipe recipe, WeightInit covering, int most, WeightInit last, int classes) {
    return new AuxiliaryHead(
        Layers.none(last)
            .and(recipe.layers("aux", "avg 5/3V, 1x1 128"))
            .and(new CoveringConvolution("aux.3", most, 768, covering))
            .and(recipe.after().apply("aux.3"))
            .mean()
            .dense("aux.logits", classes),
        SHARE);
  }
}
