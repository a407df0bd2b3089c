package dev.garrison.experiments.images;

import dev.garrison.core.Arg;
import dev.garrison.experiments.schema.ImageInputs;

/** The arguments of {@code imagenet} that say how images are resized and split. */
public record ImageArguments(
    @Arg(
            name = "resize",
            value = "center-crop",
            help =
                "of images that are not augmented; center-crop: the middle is cut out; stretch: the whole image is scaled to a square")
        Fit fit,
    @Arg(
            name = "split",
            value = "names",
            help =
                "of class folders; names: test images are chosen by file name; inputs: equal images also stay on one side of the test and validation splits")
        SplitBy split) {
  /** Every argument's default. */
  public static final ImageArguments DEFAULTS = new ImageArguments(Fit.CENTER_CROP, SplitBy.NAMES);

  /** The values of {@code resize}. */
  public enum Fit {
    CENTER_CROP,
    STRETCH;

    /** Returns the value that a schema stores. */
    public ImageInputs.Resize resize() {
      return this == STRETCH ? ImageInputs.Resize.STRETCH : ImageInputs.Resize.CENTER_CROP;
    }

    /**
     * Returns the value to read a schema's images with. The caller checks that the schema then
     * matches.
     */
    public static Fit of(ImageInputs images) {
      return images.resize() == ImageInputs.Resize.STRETCH ? STRETCH : CENTER_CROP;
    }
  }

  /** The values of {@code split}. */
  public enum SplitBy {
    NAMES,
    INPUTS
  }
}
