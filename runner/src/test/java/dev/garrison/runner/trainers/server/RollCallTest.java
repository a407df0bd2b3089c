package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.runner.trainers.Attendance;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RollCallTest {
  private static final WorkerCounts NOTHING = new WorkerCounts(0, 0, 0, 0);
  private static final ImmutableList<Integer> NOBODY = ImmutableList.of();

  private final RollCall rollCall = new RollCall(ImmutableList.of(NOTHING, NOTHING, NOTHING));

  private static List<WorkerResult> from(int... workers) {
    return IntStream.of(workers)
        .mapToObj(id -> new WorkerResult(id, new Payload.Floats(new float[1]), 0, new float[0]))
        .toList();
  }

  @Test
  void tellsWhoIsMissingFromWhoIsLeftOutByTheRule() {
    assertEquals(
        new Attendance(ImmutableList.of(0), ImmutableList.of(1), NOBODY, NOBODY),
        rollCall.note(
            StepRequest.of(0, null),
            from(0, 2),
            Set.of(0),
            ImmutableList.of(NOTHING, NOTHING, NOTHING)));
  }

  @Test
  void whatComesLateShowsAtTheStepItComesIn() {
    WorkerCounts late = new WorkerCounts(0, 1, 1, 0);
    ImmutableList<WorkerCounts> counts = ImmutableList.of(NOTHING, late, NOTHING);
    assertEquals(
        ImmutableList.of(1),
        rollCall.note(StepRequest.of(0, null), from(0, 1, 2), Set.of(), counts).late());
    assertEquals(
        NOBODY, rollCall.note(StepRequest.of(0, null), from(0, 1, 2), Set.of(), counts).late());
  }
}
