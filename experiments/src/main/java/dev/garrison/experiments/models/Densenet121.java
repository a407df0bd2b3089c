package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;

/**
 * DenseNet-121: dense blocks of 6, 12, 24 and 16 layers, each of which appends 32 channels to what
 * it gets; between blocks half the channels and half the height and width. Immutable, any thread.
 *
 * <p>{@code stem:small} begins with a convolution 3×3×64, as DETOX does on CIFAR, and has 6,956,298
 * parameters with 10 classes; {@code stem:large} with a convolution 7×7×64 and a pool, both at
 * stride 2, as torchvision does, and has 7,978,856 with 1000 classes.
 */
@Plugin(
    name = "densenet121",
    summary = "DenseNet-121 for small images, or with stem:large for ImageNet's",
    paper = "Huang, Liu, van der Maaten and Weinberger, CVPR 2017")
public final class Densenet121 extends AveragedModel {
  private static final ImmutableList<Integer> BLOCKS = ImmutableList.of(6, 12, 24, 16);
  private static final int GROWTH = 32;
  private static final int FIRST = 64;

  /** How the net begins. */
  public enum Stem {
    /** For images of 32×32 or so. */
    SMALL,

    /** For ImageNet's. */
    LARGE
  }

  private final Stem stem;
  private final WeightInit start;

  /**
   * @param stem for what images
   * @param averages how fast they follow
   * @throws IllegalArgumentException for another decay
   */
  public Densenet121(
      @Arg(name = "stem", value = "small", help = "small: for 32x32 images; large: for ImageNet's")
          Stem stem,
      @ArgGroup TorchAverages averages) {
    super(averages.decay());
    this.stem = stem;
    start = stem == Stem.SMALL ? WeightInit.FAN_IN_UNIFORM : WeightInit.ZERO_BIAS;
  }

  @Override
  protected Layers layers(DataShape data) {
    Layers layers = Layers.none(WeightInit.FAN_IN_UNIFORM).and(stem());
    int channels = FIRST;
    for (int block = 0; block < BLOCKS.size(); block++) {
      if (block > 0) {
        channels /= 2;
        layers =
            layers
                .and(normalizedConv("transition" + block, 1, channels))
                .and(new Pool(Pool.Kind.MEAN, Window.of(2, 2, Border.INSIDE)));
      }
      for (int i = 0; i < BLOCKS.get(block); i++) {
        layers = layers.and(growth("block" + (block + 1) + "." + i));
        channels += GROWTH;
      }
    }
    return layers.and(BatchNormalization.of("norm")).relu().mean().dense("dense1", data.classes());
  }

  private Layers stem() {
    return stem == Stem.SMALL
        ? Layers.of(ResidualStages.conv("conv1", 3, FIRST, 1, start))
        : ResidualStages.stem(start, BatchNormalization::of);
  }

  /** The input, and behind it the channels made of it. */
  private Layer growth(String name) {
    Layers more =
        normalizedConv(name + ".1", 1, 4 * GROWTH).and(normalizedConv(name + ".2", 3, GROWTH));
    return new Branches(ImmutableList.of(Layers.none(), more));
  }

  private Layers normalizedConv(String name, int side, int filters) {
    return Layers.of(BatchNormalization.of(name + ".norm"))
        .relu()
        .and(ResidualStages.conv(name, side, filters, 1, start));
  }
}
