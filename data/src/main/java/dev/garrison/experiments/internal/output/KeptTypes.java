package dev.garrison.experiments.internal.output;

import dev.garrison.core.internal.Internal;

/** The types that a Parquet input's columns get when they are copied to a Parquet output. */
@Internal
public enum KeptTypes {
  /** All are text, since a mapping may put any text into a column of numbers. */
  TEXT,
  /** Integers and floats have 64 bits, and the others are text. */
  NUMBERS,
  /** All keep their types, and no mapping applies. */
  STORED
}
