package dev.garrison.experiments.models;

import dev.garrison.experiments.Model;

class Resnet50Test extends ResnetContract {
  @Override
  Model model(Norm norm) {
    return new Resnet50(norm);
  }

  @Override
  int dimension() {
    return 25_557_032;
  }

  @Override
  int convolutions() {
    return 3;
  }

  @Override
  double tolerance() {
    // Single precision misses by 0.005 to 0.8 of 161, as the processor rounds.
    return 3;
  }

  @Override
  boolean isQuick() {
    return false;
  }

  @Override
  ResidualOracle oracle(Norm norm) {
    return new ResidualOracle(true, new int[] {3, 4, 6, 3}, norm);
  }
}
