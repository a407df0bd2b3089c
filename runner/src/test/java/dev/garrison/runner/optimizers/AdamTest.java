package dev.garrison.runner.optimizers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdamTest extends OptimizerContract {
  @Override
  List<Case> cases() {
    Map<String, Double> slots = Map.of("m", 0.0, "v", 0.0);
    return List.of(
        new Case("adam", oracle(0.9, 0.999, 1e-8), slots),
        new Case("adam,opt-epsilon:1", oracle(0.9, 0.999, 1), slots),
        new Case(
            "adam,opt-epsilon:1,weight-decay:0.5,undecayed:1000000", oracle(0.9, 0.999, 1), slots),
        new Case(
            "adam,opt-epsilon:1,weight-decay:0.5",
            (x, a, rate, step, own) -> oracle(0.9, 0.999, 1).step(x, a + 0.5 * x, rate, step, own),
            slots),
        new Case(
            "adam,adam-beta1:0.5,adam-beta2:0.9,opt-epsilon:0.001",
            oracle(0.5, 0.9, 0.001),
            slots));
  }

  private static Oracle oracle(double beta1, double beta2, double epsilon) {
    return (x, a, rate, step, slots) -> {
      double m = beta1 * slots.get("m") + (1 - beta1) * a;
      double v = beta2 * slots.get("v") + (1 - beta2) * a * a;
      slots.put("m", m);
      slots.put("v", v);
      double scale =
          Math.sqrt(1 - Math.pow(beta2, (double) step)) / (1 - Math.pow(beta1, (double) step));
      return x - rate * scale * m / (Math.sqrt(v) + epsilon);
    };
  }

  @Test
  void refusesDecaysOfOneAndAnEpsilonOfZero() {
    assertEquals("adam: adam-beta1: must be below 1, got 1.0", refusal("adam,adam-beta1:1"));
    assertEquals("adam: adam-beta2: must be below 1, got 1.0", refusal("adam,adam-beta2:1"));
    assertEquals("adam: opt-epsilon: must be above 0, got 0.0", refusal("adam,opt-epsilon:0"));
  }
}
