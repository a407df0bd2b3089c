package dev.garrison.runner.scenarios;

import static dev.garrison.runner.scenarios.DeviceRuns.DEVICE;
import static dev.garrison.runner.scenarios.DeviceRuns.HEAP;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.StepReport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of a parameter server whose rows lie on the processor's device. */
@Tag("gate")
class DeviceStepsTest {
  private static final String WORKERS = "--nb-workers 7 --f 1 --lr 0.1 ";
  private static final String MEDIAN = WORKERS + "--aggregator median --worker-momentum 0.9 ";
  private static final String LOCAL = MEDIAN + "--nb-local-byz-workers 1 --local-attack ";
  private static final int STEPS = 4;

  /** Weights are about 1, and the spaces round some sums differently at each step. */
  private static final float ROUNDING = 1e-5f;

  /** Asserts that both spaces train alike, and returns how many vectors crossed in a step. */
  private static double crossingsOfAgreeingRuns(String options) {
    try (Stepper heap = DeviceRuns.open(HEAP, options);
        Stepper device = DeviceRuns.open(DEVICE, options)) {
      long crossings = DeviceRuns.crossings(device.start().advance(1), STEPS);
      assertArrayEquals(heap.start().advance(1 + STEPS).model(), device.model(), ROUNDING);
      for (int k = 0; k <= STEPS; k++) {
        StepReport expected = heap.reports.get(k);
        assertEquals(expected.attendance(), device.reports.get(k).attendance());
        assertEquals(expected.gradientNorm(), device.reports.get(k).gradientNorm(), ROUNDING);
      }
      return (double) crossings / STEPS;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--aggregator multi-krum --optimizer momentum",
        "--aggregator bulyan --worker-clip 0.05",
        "--pre-aggregators nnm --aggregator median --worker-momentum 0.9",
        "--pre-aggregators nnm --aggregator trimmed-mean --worker-momentum 0.9 --look-ahead always",
        "--aggregator anchored --local-steps 3 --local-momentum 0.5 --local-learning-rate fixed,initial-rate:0.1",
        "--aggregator anchored --participation 5 --worker-momentum 0.5 --worker-clip 1"
      })
  void aNamedDefenceAgreesWithTheHeapAndMovesNoVector(String defence) {
    assertEquals(0, crossingsOfAgreeingRuns(WORKERS + defence));
  }

  @ParameterizedTest
  @CsvSource({"label-flip, 0", "silent, 0", "blind-inversion, 2"})
  void aLocalAttackCopiesItsRowOnlyIfItWritesIt(String attack, int vectors) {
    assertEquals(vectors, crossingsOfAgreeingRuns(LOCAL + attack));
  }

  @Test
  void aWorkerWithCorruptWeightsComputesApart() {
    assertTrue(crossingsOfAgreeingRuns(LOCAL + "bit-flip,where:weight") > 0);
  }

  @Test
  void aRuleThatReadsArraysCopiesEveryRowAndItsResult() {
    String options = WORKERS + "--aggregator " + OwnArrayRule.class.getName();

    assertEquals(7 + 1, crossingsOfAgreeingRuns(options));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--aggregator median --codec bfloat16",
        "--aggregator median --audit 1",
        "--aggregator median --trainer asynchronous"
      })
  void whatNeedsArraysKeepsItsRowsOnTheHeap(String options) {
    try (Stepper heap = DeviceRuns.open(HEAP, WORKERS + options);
        Stepper device = DeviceRuns.open(DEVICE, WORKERS + options)) {
      assertTrue(device.trainer.space().isHeap());
      // A last bit may tip the codec's rounding, which is 2^-8 of a gradient
      assertArrayEquals(heap.start().advance(2).model(), device.start().advance(2).model(), 1e-3f);
    }
  }

  @Test
  void theNumberOfVectorsStaysLevel() {
    String options =
        MEDIAN
            + "--look-ahead always --pre-aggregators clipping winsorize --attack little --nb-real-byz-workers 1";
    try (Stepper run = DeviceRuns.open(DEVICE, options)) {
      int early = DeviceRuns.device(run.start().advance(5)).vectors();

      int late = DeviceRuns.device(run.advance(40)).vectors();

      // The number of clipped rows differs from step to step
      assertEquals(early, late, 2);
    }
  }

  @ParameterizedTest
  @CsvSource({"device, device, 0", "device, heap, 1e-5", "heap, device, 1e-5"})
  void aCheckpointMovesBetweenTheSpaces(String from, String to, float tolerance) {
    String options =
        WORKERS
            + "--aggregator anchored --optimizer momentum --worker-momentum 0.9 --look-ahead always --participation 5";
    try (Stepper whole = DeviceRuns.open(from, options);
        Stepper rest = DeviceRuns.open(to, options);
        Checkpoint saved = whole.start().advance(2).checkpoint()) {
      rest.trainer.restore(saved, false);

      assertArrayEquals(whole.advance(3).model(), rest.advance(3).model(), tolerance);
    }
  }
}
