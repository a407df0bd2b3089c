package dev.garrison.runner.trainers.parts;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.Weights;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.experiments.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ModelStateTest {
  private final ModelState state = state();

  private static ModelState state() {
    return new ModelState(new Median(new Cohort(3, 1), Weights.equal()), new float[] {0, 1}, 0.5);
  }

  private static List<WorkerResult> answers(float[]... averages) {
    List<WorkerResult> answers = new ArrayList<>();
    for (float[] some : averages) {
      answers.add(new WorkerResult(answers.size(), new Payload.Floats(new float[1]), 0, some));
    }
    return answers;
  }

  private static float[] values(ModelState of) {
    try (Parameters model = of.join(Parameters.copyOf(new float[1]))) {
      float[] values = new float[2];
      model.state().orElseThrow().copyTo(values);
      return values;
    }
  }

  /** Reports of 2 and then 5 count 1/4 and 1/2 of 3/4. */
  @Test
  void averagesOverStepsWithoutWhatItBeganWith() {
    assertArrayEquals(new float[] {0, 1}, values(state));
    state.update(0, answers(new float[] {2, 4}, new float[] {2, 4}, new float[] {2, 4}));
    assertArrayEquals(new float[] {2, 4}, values(state));
    state.update(1, answers(new float[] {5, 7}, new float[] {5, 7}, new float[] {5, 7}));
    assertArrayEquals(new float[] {4, 6}, values(state));
  }

  @Test
  void aLiarIsOutvotedAndWithTooFewReportsNothingChanges() {
    state.update(
        0, answers(new float[] {2, 4}, new float[] {1e30f, Float.NaN}, new float[] {2, 4}));
    assertArrayEquals(new float[] {2, 4}, values(state));
    state.update(1, answers(new float[] {9, 9}));
    state.update(2, answers(new float[0], new float[0], new float[0]));
    assertArrayEquals(new float[] {2, 4}, values(state));
  }

  @Test
  void goesOnFromItsState() {
    state.update(0, answers(new float[] {2, 4}, new float[] {2, 4}, new float[] {2, 4}));
    ModelState other = state();
    other.restore(state.state());
    for (ModelState one : List.of(state, other)) {
      one.update(1, answers(new float[] {5, 7}, new float[] {5, 7}, new float[] {5, 7}));
    }
    assertArrayEquals(values(state), values(other));
    assertThrows(IllegalArgumentException.class, () -> other.restore(Map.of()));
  }
}
