package dev.garrison.experiments.models;

import java.util.List;
import java.util.Optional;

/** A layer that changes each value by itself, and so takes any shape and keeps it. */
interface ElementwiseLayer extends Layer {
  @Override
  default Optional<List<Integer>> outputShape(List<Integer> input) {
    return Optional.of(input);
  }
}
