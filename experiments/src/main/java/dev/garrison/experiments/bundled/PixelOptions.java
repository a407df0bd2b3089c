package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.ImageDataset;
import dev.garrison.experiments.datasets.Split;

/**
 * What a model sees of a pixel p in [0, 1]: (p − mean) / std.
 *
 * @param mean 0 to leave pixels where they are
 * @param std more than 0
 */
public record PixelOptions(
    @Arg(name = "mean", value = "0", help = "mean subtracted from every pixel, which is in [0, 1]")
        double mean,
    @Arg(
            name = "std",
            value = "1",
            min = 1e-6,
            help = "standard deviation by which every pixel is then divided")
        double std) {
  Split of(Split split) {
    return mean == 0 && std == 1
        ? split
        : new Split(scaled(split.train()), scaled(split.test()), split.place());
  }

  private Dataset scaled(Dataset images) {
    return ((ImageDataset) images).scaled(mean, std);
  }
}
