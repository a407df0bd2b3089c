package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.HashCode;
import dev.garrison.experiments.internal.images.ImageTags;
import java.util.stream.IntStream;

/** Where encoded images are and what they show. Immutable, any thread. */
interface EncodedImages {
  /** Offset of an image that is a file of its own. */
  long WHOLE_FILE = -1;

  /** Number of images, at least 1. */
  int size();

  /**
   * The file an image is in.
   *
   * @param index 0 … size − 1
   */
  String file(int index);

  /**
   * First byte of the image's TFRecord in its file, or {@link #WHOLE_FILE}. The images of one set
   * are all of one kind.
   *
   * @param index 0 … size − 1
   */
  long offset(int index);

  /**
   * The image's class number.
   *
   * @param index 0 … size − 1
   */
  int label(int index);

  /** Whether the images' tags are applied. */
  default boolean displayed() {
    return false;
  }

  /** The tags to apply to an image. */
  default ImageTags tags(int index) {
    return ImageTags.PLAIN;
  }

  /** The largest class number that an image has. */
  default int largestLabel() {
    return IntStream.range(0, size()).map(this::label).max().orElseThrow();
  }

  /** What can be seen to be wrong within seconds, without decoding; a line for each file. */
  ImmutableList<String> problems();

  /** Names of the classes, by number; empty if they have none. */
  ImmutableList<String> classNames();

  /**
   * Hash of what tells these images from others without reading them, as their files are now: the
   * same wherever the files lie.
   */
  HashCode contents();
}
