package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.codec.Payload;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WorkerBackupTest {
  private int allocated;
  private long requests;
  private final RowBuffers<Payload> rows =
      new RowBuffers<>(() -> {
        allocated++;
        return new Payload.Floats(new float[1]);
      });
  private WorkerBackup backup = new WorkerBackup(rows, StateKind.SENT);

  private Payload arrive(float value, boolean isWhole) {
    backup.asked(requests++);
    Payload row = rows.take();
    row.toFloats()[0] = value;
    backup.arrived(row, isWhole);
    return row;
  }

  private void step(float value, float loss) {
    Payload row = arrive(value, true);
    backup.taken(true, loss);
    rows.give(row);
  }

  private float resume() {
    return backup.resume().getOrDefault("momentum", new float[1])[0];
  }

  @Test
  void twoRowsServeAllStepsAndAnUnfinishedOneSpoilsNothing() {
    for (int value = 1; value <= 10; value++) {
      step(value, 0);
    }
    rows.take().toFloats()[0] = -1;
    assertEquals(10, resume());
    assertEquals(2, allocated);
  }

  @Test
  void aProposalCountsWhileItsStepStillWaitsForOthers() {
    step(1, 0);
    arrive(2, true);
    assertEquals(2, resume());
    assertFalse(backup.isOutdated());
  }

  @Test
  void aNonFiniteRowNeverBecomesState() {
    step(1, 0);
    step(Float.NaN, Float.NaN);
    assertEquals(1, resume());
    assertFalse(backup.isOutdated());
    step(Float.POSITIVE_INFINITY, 0);
    assertEquals(0, resume());
    assertTrue(backup.isOutdated());
  }

  @Test
  void aWorkerWhoseRowsAreNotItsMomentumGetsWhatItSaved() {
    step(1, 0);
    backup.collect(Map.of("momentum", new float[] {5}));
    step(2, 0);
    assertEquals(5, resume());
    assertTrue(backup.isOutdated());
  }

  /** The worker's state is the number of its latest finite step. */
  @ParameterizedTest
  @EnumSource(names = {"SENT", "HIDDEN"})
  void noOrderOfEventsLosesStateWithoutAReport(StateKind kind) {
    backup = new WorkerBackup(rows, kind);
    Random random = new Random(1);
    float state = 0;
    boolean hasLostState = false;
    for (int step = 1; step < 5000; step++) {
      boolean mustReport = hasLostState;
      boolean isFinite = random.nextInt(4) > 0;
      boolean isWhole = random.nextInt(4) > 0;
      float expected = isFinite ? step : state;
      float sent = isFinite ? step : Float.NaN;
      Payload row = arrive(isWhole ? sent : 0, isWhole);
      state = random.nextInt(4) == 0 ? resume() : expected;
      backup.taken(isWhole, random.nextBoolean() ? 0 : Float.NaN);
      rows.give(row);
      assertTrue(backup.takeReset() || !mustReport, "step " + step);
      if (random.nextInt(4) == 0) {
        backup.collect(Map.of("momentum", new float[] {state}));
      }
      if (random.nextInt(4) == 0) {
        state = resume();
      }
      hasLostState = state != expected;
    }
  }
}
