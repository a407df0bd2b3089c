package dev.garrison.runner.optimizers;

import java.util.List;
import java.util.Map;

class SgdwTest extends OptimizerContract {
  @Override
  List<Case> cases() {
    return List.of(
        new Case(
            "sgdw,weight-decay:0.25",
            (x, a, rate, step, slots) -> x - rate * (a + 0.25 * x),
            Map.of()),
        new Case(
            "sgdw,weight-decay:0.25,undecayed:1000000",
            (x, a, rate, step, slots) -> x - rate * a,
            Map.of()));
  }
}
