package dev.garrison.runner.optimizers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MomentumTest extends OptimizerContract {
  @Override
  List<Case> cases() {
    return List.of(
        new Case("momentum", oracle(0.9, false), Map.of("momentum", 0.0)),
        new Case(
            "momentum,weight-decay:0.5",
            (x, a, rate, step, own) -> oracle(0.9, false).step(x, a + 0.5 * x, rate, step, own),
            Map.of("momentum", 0.0)),
        new Case(
            "momentum,momentum:0.5,nesterov:true", oracle(0.5, true), Map.of("momentum", 0.0)));
  }

  private static Oracle oracle(double momentum, boolean nesterov) {
    return (x, a, rate, step, slots) -> {
      double v = momentum * slots.get("momentum") + a;
      slots.put("momentum", v);
      return x - rate * (nesterov ? a + momentum * v : v);
    };
  }

  @Test
  void refusesAMomentumAboveOne() {
    assertEquals(
        "momentum: argument momentum (float in [0, 1], default 0.9): got \"1.5\"",
        refusal("momentum,momentum:1.5"));
  }
}
