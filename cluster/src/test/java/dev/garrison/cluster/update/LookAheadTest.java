package dev.garrison.cluster.update;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LookAheadTest {
  /** A few roundings of values below 10. */
  private static final float ROUNDING = 4e-6f;

  private static UpdateSpec spec(float beta) {
    return UpdateSpec.of(0, beta, PluginSpec.of("float32")).withLookAhead();
  }

  private static Transforms worker(UpdateSpec spec, int dimension) {
    return new Transforms(spec, Custody.SIMULATED, 0, dimension, new Seed(0));
  }

  private static float[] send(Transforms worker, float... gradient) {
    worker.apply(0, gradient);
    return gradient;
  }

  @Test
  void aCaseByHand() {
    Transforms worker = worker(spec(0.5f), 2);
    assertArrayEquals(new float[] {6, -3}, send(worker, 8, -4), ROUNDING);
    assertArrayEquals(new float[] {4, -2}, worker.state().get("momentum"), ROUNDING);
    assertArrayEquals(new float[] {Float.NaN, 1}, send(worker, Float.NaN, 1));
    assertArrayEquals(new float[] {1, 4}, send(worker, 0, 6), ROUNDING);
    assertArrayEquals(new float[] {2, 2}, worker.state().get("momentum"), ROUNDING);
  }

  @ParameterizedTest
  @ValueSource(floats = {0.01f, 0.5f, 0.9f, 0.99f})
  void itFollowsNesterovsRecurrence(float beta) {
    int dimension = 37;
    Transforms worker = worker(spec(beta), dimension);
    SplittableRandom random = new SplittableRandom(1);
    double[] momentum = new double[dimension];
    // Each step's rounding lasts for about 1 / (1 − β) steps
    double tolerance = 3e-7 / (1 - beta);
    for (int step = 0; step < 500; step++) {
      float[] gradient = new float[dimension];
      for (int i = 0; i < dimension; i++) {
        gradient[i] = random.nextFloat(-0.5f, 1);
      }
      float[] row = send(worker, gradient.clone());
      float[] kept = worker.state().get("momentum");
      for (int i = 0; i < dimension; i++) {
        momentum[i] = beta * momentum[i] + (1.0 - beta) * gradient[i];
        assertEquals(momentum[i], kept[i], tolerance);
        assertEquals(beta * momentum[i] + (1.0 - beta) * gradient[i], row[i], tolerance);
      }
    }
  }

  @Test
  void aFlushEndsTheDecayOfAnUnusedWeight() {
    Transforms flushed = worker(spec(0.5f).withFlushedMomentum(), 1);
    Transforms unflushed = worker(spec(0.5f), 1);
    for (int step = 0; step < 60; step++) {
      float gradient = step == 0 ? 1 : 0;
      float sent = send(flushed, gradient)[0];
      assertTrue(sent == 0 || sent >= WorkerMomentum.MIN_MAGNITUDE);
      send(unflushed, gradient);
    }
    assertEquals(0, flushed.state().get("momentum")[0]);
    assertNotEquals(0, unflushed.state().get("momentum")[0]);
  }
}
