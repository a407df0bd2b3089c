package dev.garrison.experiments.bundled;

import dev.garrison.core.Arg;
import dev.garrison.experiments.datasets.ImageChoices;
import dev.garrison.experiments.datasets.Preprocessing;

/**
 * What the user chooses for data sets of small colour images. Immutable.
 *
 * @param augment whether training images are changed at random
 * @param preprocessing how images become inputs
 */
public record ImageOptions(
    @Arg(
            name = "augment",
            value = "standard",
            help =
                "standard: training images are shifted and flipped at random; none: they are not")
        Augment augment,
    @Arg(
            name = "preprocessing",
            value = "standard",
            help =
                "standard: channels are normalized over the data set; cifarnet: every image by"
                    + " itself, and its contrast changed at random, as for AggregaThor's cnnet")
        Preprocessing preprocessing) {
  /** Whether training images are changed at random. */
  public enum Augment {
    /** As is usual for the data set and the preprocessing. */
    STANDARD,

    /** Not at all. */
    NONE
  }

  ImageChoices choices() {
    return new ImageChoices(preprocessing, augment == Augment.STANDARD);
  }
}
