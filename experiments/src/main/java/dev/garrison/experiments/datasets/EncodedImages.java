package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.HashCode;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** The encoded images of a whole data set. Immutable, any thread. */
interface EncodedImages extends ImagePlaces {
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

  /** Returns a key that equal images share; empty unless splits have to keep some together. */
  default OptionalLong splitKey(int index) {
    return OptionalLong.empty();
  }
}
