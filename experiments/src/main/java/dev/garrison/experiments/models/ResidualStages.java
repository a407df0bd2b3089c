package dev.garrison.experiments.models;

import com.google.common.collect.ImmutableList;
import java.util.function.Function;

/**
 * Four stages of residual blocks, with 64, 128, 256 and 512 filters, the first block of each but
 * the first at stride 2. A shortcut that changes the shape is a convolution 1×1. Every convolution
 * is followed by a normalization. He, Zhang, Ren and Sun 2016.
 *
 * @param block the kind of all blocks
 * @param blocks how many each stage has
 * @param start of all kernels
 * @param norm makes the normalization of a name
 */
record ResidualStages(
    Block block, ImmutableList<Integer> blocks, WeightInit start, Function<String, Layer> norm) {
  /** What a block consists of. */
  enum Block {
    /** Two convolutions 3×3, the first of which has the stride. */
    BASIC,
    /** Convolutions 1×1, 3×3, which has the stride, and 1×1 with four times the filters. */
    BOTTLENECK;

    int channels(int filters) {
      return this == BASIC ? filters : 4 * filters;
    }

    /** What a block adds to its shortcut. */
    Layers path(
        String name, int filters, int stride, WeightInit start, Function<String, Layer> norm) {
      if (this == BASIC) {
        return Layers.of(conv(name + ".conv1", 3, filters, stride, start))
            .and(norm.apply(name + ".norm1"))
            .relu()
            .and(conv(name + ".conv2", 3, filters, 1, start))
            .and(norm.apply(name + ".norm2"));
      }
      return Layers.of(conv(name + ".conv1", 1, filters, 1, start))
          .and(norm.apply(name + ".norm1"))
          .relu()
          .and(conv(name + ".conv2", 3, filters, stride, start))
          .and(norm.apply(name + ".norm2"))
          .relu()
          .and(conv(name + ".conv3", 1, channels(filters), 1, start))
          .and(norm.apply(name + ".norm3"));
    }
  }

  /** The beginning for ImageNet: a convolution 7×7×64 and a max-pool 3×3, both at stride 2. */
  static Layers stem(WeightInit start, Function<String, Layer> norm) {
    return Layers.of(conv("conv1", 7, 64, 2, start))
        .and(norm.apply("norm1"))
        .relu()
        .and(new Pool(Pool.Kind.MAXIMUM, Window.of(3, 2, Border.AROUND)));
  }

  /** A convolution without bias, since a normalization follows, padded as PyTorch does. */
  static Layer conv(String name, int side, int filters, int stride, WeightInit start) {
    return new Convolution(name, Window.of(side, stride, Border.AROUND), filters, start, false);
  }

  /**
   * All stages, for images of 64 channels.
   *
   * @param between come after every stage but the last
   */
  Layers layers(Layers between) {
    Layers layers = Layers.none();
    int channels = 64;
    for (int stage = 0; stage < blocks.size(); stage++) {
      layers = stage == 0 ? layers : layers.and(between);
      int filters = 64 << stage;
      for (int i = 0; i < blocks.get(stage); i++) {
        int stride = stage > 0 && i == 0 ? 2 : 1;
        String name = "layer" + (stage + 1) + "." + i;
        layers = layers.and(block(name, channels, filters, stride)).relu();
        channels = block.channels(filters);
      }
    }
    return layers;
  }

  private Layer block(String name, int channels, int filters, int stride) {
    Layers shortcut = Layers.none();
    int width = block.channels(filters);
    if (stride > 1 || channels != width) {
      shortcut =
          shortcut
              .and(conv(name + ".shortcut", 1, width, stride, start))
              .and(norm.apply(name + ".shortcut.norm"));
    }
    return new Sum(block.path(name, filters, stride, start, norm), shortcut);
  }
}
