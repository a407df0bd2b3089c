package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.runner.trainers.Attendance;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * Finds out at every step whose proposals were excluded, missing, late or malformed. Those that a
 * colluding adversary forges count as on time. Only the training loop calls this.
 */
final class RollCall {
  private ImmutableList<WorkerCounts> before;

  /**
   * @param counts the pool's counts before the first step, n of them
   */
  RollCall(ImmutableList<WorkerCounts> counts) {
    this.before = counts;
  }

  /**
   * Records one step.
   *
   * @param request tells which workers were to take part
   * @param answers the proposals received, forged ones included
   * @param leftOut ids of the workers whose proposals the rule ignored
   * @param counts the pool's counts after the step
   */
  Attendance note(
      StepRequest request,
      List<WorkerResult> answers,
      Set<Integer> leftOut,
      ImmutableList<WorkerCounts> counts) {
    BitSet answered = new BitSet();
    answers.forEach(answer -> answered.set(answer.worker()));
    ImmutableList.Builder<Integer> absent = ImmutableList.builder();
    ImmutableList.Builder<Integer> late = ImmutableList.builder();
    ImmutableList.Builder<Integer> malformed = ImmutableList.builder();
    for (int id = 0; id < counts.size(); id++) {
      if (request.includes(id) && !answered.get(id)) {
        absent.add(id);
      }
      if (counts.get(id).late() > before.get(id).late()) {
        late.add(id);
      }
      if (counts.get(id).malformed() > before.get(id).malformed()) {
        malformed.add(id);
      }
    }
    before = counts;
    return new Attendance(
        ImmutableList.sortedCopyOf(leftOut), absent.build(), late.build(), malformed.build());
  }
}
