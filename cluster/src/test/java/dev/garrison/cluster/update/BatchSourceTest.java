package dev.garrison.cluster.update;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.cluster.ToyExperiment;
import dev.garrison.cluster.WatchedExamples;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchSourceTest {
  private static final Dataset POINTS = ToyExperiment.points(10);
  private static final int SIZE = 4;

  /** Two inputs and a target for each example. */
  private static final int VALUES = 3 * SIZE;

  private final BatchSource source = source(new WatchedExamples(POINTS, this::read));
  private final Batch scratch = new Batch(POINTS.shape(), SIZE);
  private int reads;
  private boolean broken;

  private static BatchSource source(Dataset data) {
    Seed seed = new Seed(7);
    return new BatchSource(new BatchSampler(data, IntStream.range(0, 10).toArray(), seed));
  }

  private void read() {
    if (broken) {
      throw new UserException("the file is gone");
    }
    reads++;
  }

  @Test
  void theNextBatchIsReadOnceAndBeforeItIsTaken() {
    source.take(0, scratch);
    source.readAhead(VALUES);
    source.readAhead(VALUES);
    assertEquals(2 * SIZE, reads);
    source.take(1, scratch);
    assertEquals(2 * SIZE, reads);
  }

  @Test
  void noBatchChangesWhenStepsAreSkippedOrRepeatedAndBatchesPoisoned() {
    BatchSource plain = source(POINTS);
    for (int number : new int[] {0, 1, 2, 2, 3, 7, 8, 1, 2}) {
      source.readAhead(VALUES);
      Batch expected = plain.take(number, new Batch(POINTS.shape(), SIZE));
      Batch taken = source.take(number, scratch);
      assertArrayEquals(expected.inputs(), taken.inputs(), "seed 7, batch " + number);
      assertArrayEquals(expected.targets(), taken.targets(), "seed 7, batch " + number);
      Arrays.fill(taken.targets(), -1);
    }
  }

  @Test
  void aBatchThatIsTooLargeIsNotKept() {
    source.take(0, scratch);
    source.readAhead(VALUES - 1);
    assertEquals(SIZE, reads);
  }

  @Test
  void aFailureWaitsForTheStepThatNeedsTheBatch() {
    source.take(0, scratch);
    broken = true;
    source.readAhead(VALUES);
    broken = false;
    assertEquals(
        "the file is gone",
        assertThrows(UserException.class, () -> source.take(1, scratch)).getMessage());
    source.take(1, scratch);
    assertEquals(2 * SIZE, reads);
  }
}
