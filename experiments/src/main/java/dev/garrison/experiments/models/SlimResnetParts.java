package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;

/**
 * What TF-Slim's two kinds of residual nets share, and what the user chooses about it. Immutable.
 *
 * @param depth number of layers with weights
 * @param weightDecay λ of kernels, at least 0
 * @param decay how much of a running average stays at a step, in [0, 1)
 */
public record SlimResnetParts(
    @Arg(name = "depth", value = "50", help = "layers with weights: 50, 101, 152 or 200") int depth,
    @Arg(
            name = "weight-decay",
            value = "0.0001",
            min = 0,
            help = "L2 penalty on kernels, times half their squares")
        double weightDecay,
    @Arg(
            name = "bn-decay",
            value = "0.997",
            min = 0,
            max = 1,
            help = "decay of batch normalization's running averages, below 1")
        double decay) {
  /** Units of each block, by depth. */
  static final ImmutableMap<Integer, ImmutableList<Integer>> UNITS =
      ImmutableMap.of(
          50, ImmutableList.of(3, 4, 6, 3),
          101, ImmutableList.of(3, 4, 23, 3),
          152, ImmutableList.of(3, 8, 36, 3),
          200, ImmutableList.of(3, 24, 36, 3));

  /** One of the units that the net consists of. */
  @FunctionalInterface
  interface Unit {
    /**
     * Its layers.
     *
     * @param filters a quarter of the channels that it gives
     * @param stride 1 or 2
     * @param widens whether it gives more channels than it gets
     */
    Layers layers(String name, int filters, int stride, boolean widens);
  }

  WeightInit start() {
    return WeightInit.VARIANCE_SCALED.decayedBy(weightDecay);
  }

  /**
   * Four blocks, the last unit of each but the last at stride 2.
   *
   * @param counts units of each
   */
  static Layers blocks(ImmutableList<Integer> counts, Unit unit) {
    Layers layers = Layers.none();
    for (int block = 0; block < counts.size(); block++) {
      for (int i = 0; i < counts.get(block); i++) {
        boolean halves = i == counts.get(block) - 1 && block < counts.size() - 1;
        String name = "block" + (block + 1) + "." + (i + 1);
        layers = layers.and(unit.layers(name, 64 << block, halves ? 2 : 1, i == 0));
      }
    }
    return layers;
  }

  /** Every position, or every other in height and width. */
  static Layers subsampled(int stride) {
    return stride == 1
        ? Layers.none()
        : Layers.of(new Pool(Pool.Kind.MAXIMUM, Window.of(1, stride, Border.SAME)));
  }
}
