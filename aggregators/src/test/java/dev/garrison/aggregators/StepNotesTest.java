package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.aggregators.StepNotes.Note;
import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StepNotesTest {
  private final StepNotes notes = new StepNotes();
  private final Proposals proposals =
      new Proposals(0, new int[] {2, 5, 7, 8}, new float[][] {{1}, {2}, {3}, {6}}).notingTo(notes);

  private static void noteRows(Proposals seen, float[] out) {
    seen.note("x", Arrays.stream(seen.rows()).mapToDouble(row -> row[0]).toArray());
    out[0] = 0;
  }

  @Test
  void repeatedNamesAreAveragedOverTheirFiniteValues() {
    proposals.note("b", 1);
    proposals.note("b", Double.NaN);
    proposals.withRows(proposals.rows()).note("b", 4);
    proposals.note("a", Double.POSITIVE_INFINITY);
    assertEquals(
        List.of(
            new Note("a", NoteSink.NO_WORKER, Double.POSITIVE_INFINITY),
            new Note("b", NoteSink.NO_WORKER, 2.5)),
        notes.takeMeans());
    assertEquals(List.of(), notes.takeMeans());
  }

  @Test
  void rowsKeepTheirWorkersBehindAFilter() {
    PreAggregator filter = rows -> new Proposals(0, new int[] {7}, new float[][] {rows.row(2)});
    new Pipeline(List.of(filter), StepNotesTest::noteRows).aggregate(proposals, new float[1]);
    assertEquals(List.of(new Note("x", 7, 3)), notes.takeMeans());
  }

  @Test
  void aBucketsNumberIsNoWorkers() {
    List<PreAggregator> buckets = ((Pipeline) Rules.of("bucketing average", 4, 0)).before();
    new Pipeline(buckets, StepNotesTest::noteRows).aggregate(proposals, new float[1]);
    assertEquals(List.of(new Note("x", NoteSink.NO_WORKER, 3)), notes.takeMeans());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a,b", "a\n", "-1", "=x", "<b>", "two words"})
  void aNameThatWouldNeedQuotingIsRefusedEvenOutsideARun(String name) {
    assertThrows(UserException.class, () -> Proposals.of(new float[1]).note(name, 1));
  }

  @Test
  void anotherNumberOfValuesIsRefused() {
    assertEquals(
        "note \"τ\": expected 4 values, one for each row of this step, got 9",
        assertThrows(UserException.class, () -> proposals.note("τ", new double[9])).getMessage());
  }
}
