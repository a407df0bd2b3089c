package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;

/** What a raw example is, and how it is encoded. Immutable. */
public sealed interface Inputs permits TableInputs, ImageInputs, ArrayInputs {
  /** Dimensions of one encoded example. */
  ImmutableList<Integer> shape();
}
