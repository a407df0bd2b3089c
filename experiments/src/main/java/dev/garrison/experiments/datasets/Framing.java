package dev.garrison.experiments.datasets;

import dev.garrison.experiments.schema.ImageInputs;

/** The part of an image that becomes an example. */
enum Framing {
  /** A random part, which may be mirrored. */
  RANDOM,
  /** The middle. */
  CENTER,
  /** All of it, stretched to a square. */
  WHOLE;

  static Framing of(ImageInputs.Resize resize, boolean augmented) {
    if (augmented) {
      return RANDOM;
    }
    return resize == ImageInputs.Resize.STRETCH ? WHOLE : CENTER;
  }
}
