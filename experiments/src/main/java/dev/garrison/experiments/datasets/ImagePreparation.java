package dev.garrison.experiments.datasets;

import dev.garrison.experiments.schema.ImageInputs;
import java.util.SplittableRandom;

/** Makes a net's inputs of the bytes of an {@link ImageBlock}. Immutable, any thread. */
interface ImagePreparation {
  /** What {@link #plain} does, for a schema. */
  ImageInputs inputs();

  /**
   * Prepares an image as evaluations have it: nothing is drawn.
   *
   * @param pixels of a block
   * @param from where the image begins
   * @param inputs gets as many values as the image has bytes, in their order
   * @param to where to begin
   */
  void plain(byte[] pixels, int from, float[] inputs, int to);

  /**
   * Prepares an image for training, as above.
   *
   * @param draws gives the same number of draws for every image
   */
  void augmented(byte[] pixels, int from, float[] inputs, int to, SplittableRandom draws);
}
