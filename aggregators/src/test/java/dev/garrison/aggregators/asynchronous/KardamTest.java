package dev.garrison.aggregators.asynchronous;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.redundancy.Distinct;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scalars, by hand: four workers, one of which may be Byzantine. */
class KardamTest {
  private float parameter;
  private long step;
  private final Kardam filter =
      new Kardam(new Cohort(4, 1), new Distinct().copies(4), out -> out[0] = parameter);

  /** What passes, by worker. */
  private Map<Integer, Float> step(float at, Map<Integer, Float> gradients) {
    parameter = at;
    TreeMap<Integer, Float> sorted = new TreeMap<>(gradients);
    Proposals out =
        filter.apply(
            new Proposals(
                step++,
                Ints.toArray(sorted.keySet()),
                sorted.values().stream().map(g -> new float[] {g}).toArray(float[][]::new)));
    return IntStream.range(0, out.count())
        .boxed()
        .collect(Collectors.toMap(out::worker, i -> out.row(i)[0]));
  }

  @ParameterizedTest
  @ValueSource(floats = {3.5f, 10, 1e9f, Float.MAX_VALUE, Float.NaN})
  void theLimitIsTheThirdSmallestCoefficientWhateverTheFourthIs(float fourth) {
    step(0, Map.of(0, 0f, 1, 0f, 2, 0f, 3, 0f));
    assertEquals(Map.of(0, 1f, 1, 2f, 2, 3f), step(1, Map.of(0, 1f, 1, 2f, 2, 3f, 3, fourth)));
  }

  @Test
  void aWorkerWaitsForTwoOthersAndStaleRowsAreDampened() {
    step(0, Map.of(0, 1f, 1, 1f));
    assertThrows(NotEnoughProposalsException.class, () -> step(1, Map.of(0, 1f, 1, 1f)));
    assertEquals(Map.of(2, 1f), step(1, Map.of(1, 3f, 2, 3f)));
    assertEquals(Map.of(0, 4f, 3, 2f), step(2, Map.of(0, 8f, 3, 8f)));
  }

  @Test
  void aHugeRowDoesNotPassBeforeThereIsALimit() {
    assertEquals(Map.of(1, 1f, 2, 2f), step(0, Map.of(0, 1e30f, 1, 1f, 2, 2f)));
  }
}
