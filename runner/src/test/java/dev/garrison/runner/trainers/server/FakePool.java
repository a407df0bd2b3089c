package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Payload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Workers that answer what a test says, and remember what they were asked. */
final class FakePool implements WorkerPool {
  final List<StepRequest> asked = new ArrayList<>();
  ImmutableList<WorkerCounts> counts;
  private final List<WorkerResult> answers = new ArrayList<>();

  FakePool(int workers) {
    ImmutableList.Builder<WorkerCounts> all = ImmutableList.builder();
    for (int id = 0; id < workers; id++) {
      all.add(new WorkerCounts(0, 0, 0, 0));
    }
    counts = all.build();
  }

  /** What comes at the next step; nothing, unless this was called. */
  FakePool answer(int worker, float loss, float... row) {
    answers.add(new WorkerResult(worker, new Payload.Floats(row), loss, new float[0]));
    return this;
  }

  @Override
  public StepResults step(StepRequest request) {
    asked.add(request);
    StepResults round = new StepResults(ImmutableList.copyOf(answers), row -> {});
    answers.clear();
    return round;
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return counts;
  }

  @Override
  public TrafficCounts traffic() {
    return TrafficCounts.NONE;
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of();
  }

  @Override
  public void restore(Map<String, float[]> state) {}

  @Override
  public void close() {}
}
