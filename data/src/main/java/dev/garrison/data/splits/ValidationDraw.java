package dev.garrison.data.splits;

/** How validation examples are drawn where they are grouped, or belong to a site. */
public enum ValidationDraw {
  /** Validation gets each class that training can spare. */
  BY_CLASS,
  /** The classes are ignored, as in the runs of releases up to 0.10.0. */
  AT_RANDOM
}
