package dev.garrison.experiments.datasets;

import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.schema.ImageInputs;
import java.util.SplittableRandom;

/**
 * TF-Slim's preparation for its cifarnet, which AggregaThor's cnnet takes too. In training an image
 * gets a black border of 4 pixels, a part of its own size is cut out at random, and it is mirrored
 * or not; each channel's differences from its mean are scaled by a number from 0.2 to 1.8. Every
 * image ends with mean 0 and standard deviation 1 over all its values. The random brightness that
 * these two add between is left out: it has no effect on the result.
 */
final class CifarnetImages implements ImagePreparation {
  private static final double LEAST_CONTRAST = 0.2;
  private static final double MOST_CONTRAST = 1.8;

  /** Of an image of one colour: keeps what it is divided by from 0. */
  private static final double LEAST_DEVIATION = 1 / Math.sqrt(ImageBlock.BYTES);

  private final ShiftedImages shifted = ShiftedImages.ofLevels(Border.BLACK);

  @Override
  public ImageInputs inputs() {
    return new ImageInputs(
        ImageBlock.SIDE,
        ImageBlock.SIDE,
        shifted.inputs().channels(),
        ImageInputs.Resize.NONE,
        true);
  }

  @Override
  public void plain(byte[] pixels, int from, float[] inputs, int to) {
    shifted.plain(pixels, from, inputs, to);
    standardize(inputs, to);
  }

  @Override
  public void augmented(byte[] pixels, int from, float[] inputs, int to, SplittableRandom draws) {
    shifted.augmented(pixels, from, inputs, to, draws);
    scaleContrast(
        inputs, to, LEAST_CONTRAST + (MOST_CONTRAST - LEAST_CONTRAST) * Draws.uniform(draws));
    standardize(inputs, to);
  }

  /** Scales the differences of an image's values from the means of their channels. */
  static void scaleContrast(float[] inputs, int to, double contrast) {
    int end = to + ImageBlock.BYTES;
    for (int first = to; first < to + ImageBlock.CHANNELS; first++) {
      double mean = mean(inputs, first, end, ImageBlock.CHANNELS);
      for (int k = first; k < end; k += ImageBlock.CHANNELS) {
        inputs[k] = (float) ((inputs[k] - mean) * contrast + mean);
      }
    }
  }

  private static void standardize(float[] inputs, int to) {
    int end = to + ImageBlock.BYTES;
    double mean = mean(inputs, to, end, 1);
    double squares = 0;
    for (int k = to; k < end; k++) {
      squares += (inputs[k] - mean) * (inputs[k] - mean);
    }
    double scale = 1 / Math.max(Math.sqrt(squares / ImageBlock.BYTES), LEAST_DEVIATION);
    for (int k = to; k < end; k++) {
      inputs[k] = (float) ((inputs[k] - mean) * scale);
    }
  }

  private static double mean(float[] inputs, int from, int end, int step) {
    double sum = 0;
    int count = 0;
    for (int k = from; k < end; k += step) {
      sum += inputs[k];
      count++;
    }
    return sum / count;
  }
}
