package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Scaling;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The usual preparation of small colour images. In training an image gets a border of 4 pixels, of
 * which a part of its own size is cut out at random, and is mirrored left to right or not: all by
 * index arithmetic, nothing is copied but the result. Each channel has a table from bytes to
 * values.
 */
@SuppressWarnings("ArrayRecordComponent")
record ShiftedImages(Border border, float[][] values, ImmutableList<Scaling> channels)
    implements ImagePreparation {
  private static final int LEVELS = 256;
  private static final int BORDER = 4;

  /**
   * With values of mean 0 and standard deviation 1 over a data set.
   *
   * @param mean of each channel, as a share of 255
   * @param deviation of each channel, likewise
   */
  static ShiftedImages normalized(Border border, double[] mean, double[] deviation) {
    float[][] values = new float[ImageBlock.CHANNELS][LEVELS];
    for (int channel = 0; channel < values.length; channel++) {
      for (int level = 0; level < LEVELS; level++) {
        values[channel][level] = (float) ((level / 255.0 - mean[channel]) / deviation[channel]);
      }
    }
    return new ShiftedImages(
        border,
        values,
        IntStream.range(0, values.length)
            .mapToObj(k -> new Scaling(mean[k], deviation[k]))
            .collect(ImmutableList.toImmutableList()));
  }

  /** With values from 0 to 255. */
  static ShiftedImages ofLevels(Border border) {
    return normalized(border, new double[3], new double[] {1 / 255.0, 1 / 255.0, 1 / 255.0});
  }

  @Override
  public ImageInputs inputs() {
    return new ImageInputs(
        ImageBlock.SIDE, ImageBlock.SIDE, channels, ImageInputs.Resize.NONE, false);
  }

  @Override
  public void plain(byte[] pixels, int from, float[] inputs, int to) {
    copy(pixels, from, inputs, to, 0, 0, false);
  }

  @Override
  public void augmented(byte[] pixels, int from, float[] inputs, int to, SplittableRandom draws) {
    int down = draws.nextInt(2 * BORDER + 1) - BORDER;
    int right = draws.nextInt(2 * BORDER + 1) - BORDER;
    copy(pixels, from, inputs, to, down, right, draws.nextInt(2) == 1);
  }

  /**
   * Copies what is seen through a window of the image's size.
   *
   * @param down rows by which the window is below the image
   * @param right columns by which it is to the right of it
   * @param mirrored whether what is seen is turned left to right
   */
  void copy(
      byte[] pixels, int from, float[] inputs, int to, int down, int right, boolean mirrored) {
    int at = to;
    for (int y = 0; y < ImageBlock.SIDE; y++) {
      int row = border.source(y + down);
      for (int x = 0; x < ImageBlock.SIDE; x++) {
        int column = border.source((mirrored ? ImageBlock.SIDE - 1 - x : x) + right);
        boolean inside = row != Border.NOWHERE && column != Border.NOWHERE;
        int pixel = from + (row * ImageBlock.SIDE + column) * ImageBlock.CHANNELS;
        for (int channel = 0; channel < ImageBlock.CHANNELS; channel++) {
          inputs[at++] = values[channel][inside ? pixels[pixel + channel] & 0xff : 0];
        }
      }
    }
  }
}
