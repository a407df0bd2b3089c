package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;

/**
 * Images, as they are prepared for evaluation. A pixel p from 0 to 255 becomes p / 255, which its
 * channel's scaling is applied to.
 *
 * @param height in pixels
 * @param width in pixels
 * @param channels a scaling for each: one for grey, three for red, green and blue
 * @param resize how an image gets this size
 * @param standardizeEach whether each image is then brought to mean 0 and deviation 1 by itself
 */
public record ImageInputs(
    int height, int width, ImmutableList<Scaling> channels, Resize resize, boolean standardizeEach)
    implements Inputs {
  /** How an image gets the model's size. */
  public enum Resize {
    /** The training images all had that size. */
    NONE,
    /** The short side is scaled to 256 / 224 of the model's, and the middle is cut out. */
    CENTER_CROP,
    /** The whole image is scaled to the model's height and width, whatever its proportions. */
    STRETCH
  }

  /** Checks the dimensions. */
  public ImageInputs {
    Checks.shape(ImmutableList.of(height, width, channels.size()));
  }

  @Override
  public ImmutableList<Integer> shape() {
    return ImmutableList.of(height, width, channels.size());
  }
}
