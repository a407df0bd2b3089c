package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.core.Seed;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/** Workers whose gradients are numbers drawn for a batch and a step, and some that err. */
final class ComputingPool implements WorkerPool {
  private static final int DIMENSION = 20;

  private final int workers;
  private final Map<Integer, LocalAttack> faults = new HashMap<>();
  final Map<Integer, Long> hashes = new HashMap<>();
  int computed;

  ComputingPool(int workers) {
    this.workers = workers;
  }

  /** Has a worker err. */
  ComputingPool with(int worker, LocalAttack fault) {
    faults.put(worker, fault);
    return this;
  }

  /** What a batch's gradient is. */
  static float[] gradient(int batch, long step) {
    SplittableRandom random = new Seed(batch).derive("step", step).random();
    float[] row = new float[DIMENSION];
    for (int k = 0; k < row.length; k++) {
      row[k] = (float) random.nextDouble(-1, 1);
    }
    return row;
  }

  @Override
  public StepResults step(StepRequest request) {
    int shift = request.work().shift();
    ImmutableList.Builder<WorkerResult> answers = ImmutableList.builder();
    for (int worker = 0; worker < workers; worker++) {
      if (request.includes(worker)) {
        computed++;
        float[] row = gradient((worker + shift) % workers, request.step());
        boolean sent =
            !faults.containsKey(worker)
                || faults.get(worker).tamper(request.step() + ((long) shift << 40), row);
        if (sent) {
          answers.add(new WorkerResult(worker, new Payload.Floats(row), 1, new float[0]));
        }
      }
    }
    return new StepResults(answers.build(), row -> {});
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return ImmutableList.of();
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

  @Override
  public OptionalLong probeHash(int worker) {
    return OptionalLong.of(hashes.getOrDefault(worker, 0L));
  }
}
