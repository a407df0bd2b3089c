package dev.garrison.experiments.models;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What holds for every model that tells the next character. */
abstract class TextModelContract {
  static final int LENGTH = 6;
  static final int CLASSES = 5;
  static final DataShape TEXT = new DataShape(ImmutableList.of(LENGTH), CLASSES, LENGTH);
  private static final Seed SEED = new Seed(11);

  abstract Model model();

  static Batch batch(int size) {
    SplittableRandom random = SEED.random();
    Batch batch = new Batch(TEXT, size);
    for (int i = 0; i < batch.inputs().length; i++) {
      batch.inputs()[i] = random.nextInt(CLASSES);
      batch.targets()[i] = random.nextInt(CLASSES);
    }
    return batch;
  }

  private Replica replica() {
    return new Replica(model(), TEXT, ReplicaOptions.defaults());
  }

  /** The probabilities of every position and class. */
  final float[] answers(float[] weights, Batch batch) {
    try (Replica replica = replica();
        Parameters parameters = Parameters.copyOf(weights)) {
      return replica.predict(parameters, batch);
    }
  }

  final float[] weights() {
    try (Replica replica = replica()) {
      return replica.initialParameters(SEED);
    }
  }

  @Test
  void fitsOnlyWhereEveryPositionHasATarget() {
    assertTrue(model().fits(TEXT));
    assertFalse(model().fits(new DataShape(ImmutableList.of(LENGTH), CLASSES)));
    assertFalse(new Mlp("3", Cnn.Init.HE).fits(TEXT));
  }

  @Test
  void anAnswerDependsOnNothingThatFollows() {
    Batch batch = batch(1);
    float[] weights = weights();
    float[] before = answers(weights, batch);
    int changed = 3;
    batch.inputs()[changed] = (batch.inputs()[changed] + 1) % CLASSES;
    float[] after = answers(weights, batch);
    for (int i = 0; i < before.length; i++) {
      if (i / CLASSES < changed) {
        assertEquals(before[i], after[i], 1e-6f, "position " + i / CLASSES);
      }
    }
    double difference = 0;
    for (int i = changed * CLASSES; i < before.length; i++) {
      difference += Math.abs(before[i] - after[i]);
    }
    assertTrue(difference > 1e-3, "nothing depends on the input");
  }

  /** Along the gradient, the loss falls as fast as the gradient says. */
  @Test
  void theGradientIsThatOfTheLoss() {
    Batch batch = batch(4);
    try (Replica replica = replica();
        GradientComputer computer = replica.lane(4)) {
      float[] start = weights();
      float[] gradient = new float[start.length];
      double loss = loss(computer, start, batch, gradient);
      double square = 0;
      for (float slope : gradient) {
        square += (double) slope * slope;
      }
      double step = 1e-2 / Math.sqrt(square);
      float[] moved = start.clone();
      for (int i = 0; i < moved.length; i++) {
        moved[i] = (float) (moved[i] - step * gradient[i]);
      }
      double fall = loss - loss(computer, moved, batch, new float[start.length]);
      assertEquals(1, fall / (step * square), 0.05, "seed " + SEED);
    }
  }

  private static double loss(
      GradientComputer computer, float[] values, Batch batch, float[] gradient) {
    try (Parameters parameters = Parameters.copyOf(values)) {
      return computer.gradient(parameters, batch, SEED, gradient);
    }
  }
}
