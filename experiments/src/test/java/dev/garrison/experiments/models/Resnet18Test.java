package dev.garrison.experiments.models;

import dev.garrison.experiments.Model;

class Resnet18Test extends ResnetContract {
  @Override
  Model model(Norm norm) {
    return new Resnet18(norm);
  }

  @Override
  int dimension() {
    return 11_689_512;
  }

  @Override
  int convolutions() {
    return 2;
  }

  @Override
  double tolerance() {
    // Single precision misses by 1e-5. A weight whose slopes were halved would miss by one.
    return 0.1;
  }

  @Override
  boolean isQuick() {
    return true;
  }

  @Override
  ResidualOracle oracle(Norm norm) {
    return new ResidualOracle(false, new int[] {2, 2, 2, 2}, norm);
  }
}
