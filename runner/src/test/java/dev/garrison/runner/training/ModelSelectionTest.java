package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.config.Selection;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.validation.LowestLoss;
import dev.garrison.runner.weights.BestModel;
import dev.garrison.runner.weights.StoredModel;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each model is one number, which is also its validation loss. */
class ModelSelectionTest {
  private static ModelSelection selection(int patience, int delta) {
    ToDoubleFunction<Parameters> loss = model -> StoredModel.flatten(model)[0];
    return new ModelSelection(
        new Selection(patience, delta, true),
        Optional.of(new LowestLoss(loss, "the loss", Optional.empty())));
  }

  private static void step(ModelSelection selection, int step, float loss, boolean last) {
    try (Parameters model =
        Parameters.copyOf(new float[] {loss}).withState(Parameters.copyOf(new float[] {step}))) {
      selection.step(step, () -> model, last);
    }
  }

  @Test
  void agreesWithASearchOfAllLossesWhereverItIsResumed() {
    for (int seed = 0; seed < 100; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int patience = random.nextInt(1, 12);
      int delta = random.nextInt(1, 4);
      int[] losses = random.ints(30, 0, 9).toArray();
      ModelSelection selection = selection(patience, delta);
      for (int step = 1; step < losses.length; step++) {
        boolean last = random.nextInt(3) == 0;
        step(selection, step, losses[step], last);
        if (last) {
          Checkpoint.Builder saved = Checkpoint.builder(step, "");
          saved.putAll(selection.addTo(new State()));
          selection = selection(patience, delta);
          try (Checkpoint checkpoint = saved.build()) {
            selection.restore(checkpoint);
          }
        }
        int best =
            IntStream.rangeClosed(1, step)
                .filter(k -> k % delta == 0)
                .reduce((a, b) -> losses[b] < losses[a] ? b : a)
                .orElse(step);
        assertEquals(
            step % delta == 0 && step - best >= patience, selection.stopsAt(step), "seed " + seed);
        assertEquals(
            last && losses[step] < losses[best] ? step : best,
            selection.kept().map(BestModel::step).orElse((long) step),
            "seed " + seed);
      }
    }
  }

  @Test
  void theKeptModelHasTheRunningAveragesOfItsStep() {
    ModelSelection selection = selection(0, 1);
    step(selection, 1, 5, false);
    step(selection, 2, 6, true);
    try (Parameters kept = selection.kept().orElseThrow().model()) {
      assertArrayEquals(new float[] {5, 1}, StoredModel.flatten(kept));
    }
  }

  @Test
  void aLossThatIsNotFiniteIsADivergence() {
    assertThrows(DivergedException.class, () -> step(selection(5, 1), 1, Float.NaN, false));
  }
}
