package dev.garrison.runner.trainers.parts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.core.Stateful;
import dev.garrison.core.state.State;
import dev.garrison.runner.optimizers.Snapshot;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.StepPhase;
import dev.garrison.runner.trainers.Trainer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.logging.log4j.LogManager;

/**
 * A trainer that computes its workers' gradients in this process, each at a model of its own. It
 * counts the steps, and saves the state of the parts that it is given. Not thread-safe.
 */
public abstract class LocalTrainer implements Trainer {
  private final Map<String, Stateful> stateful = new LinkedHashMap<>();
  private final Map<String, Stateful> attacks = new LinkedHashMap<>();

  /** The number of steps made. */
  protected long step;

  private long previousEnd;
  private StepPhase phase = StepPhase.BETWEEN_STEPS;

  /** Returns what the workers do. */
  protected abstract WorkerPlan plan();

  /** Adds a part to the checkpoints, under a name. */
  protected final void saveAs(String name, Stateful part) {
    stateful.put(name, part);
  }

  /**
   * Adds an attack, which starts afresh if a checkpoint lacks it or an allowed change spoils it.
   */
  protected final void saveAttackAs(String name, Stateful attack) {
    attacks.put(name, attack);
  }

  /** Begins to change the models, and returns the {@link System#nanoTime}. */
  protected final long beginStep() {
    long start = System.nanoTime();
    if (previousEnd == 0) {
      previousEnd = start;
    }
    phase = StepPhase.APPLYING;
    return start;
  }

  /** Counts a step that ended at a {@link System#nanoTime}, and returns its whole duration. */
  protected final long endStep(long end) {
    step++;
    phase = StepPhase.BETWEEN_STEPS;
    long total = end - previousEnd;
    previousEnd = end;
    return total;
  }

  /** Returns a new map, to which a subclass may add its models. */
  @Override
  public Map<String, float[]> state() {
    State all = new State();
    stateful.forEach((name, part) -> all.putAll(name, State.of(part)));
    attacks.forEach((name, part) -> all.putAll(name, State.of(part)));
    return all.toArrays();
  }

  @Override
  public void restore(Checkpoint checkpoint, boolean withChanges) {
    stateful.forEach((name, part) -> checkpoint.stateUnder(name).loadInto(part));
    attacks.keySet().forEach(name -> restoreAttack(name, checkpoint.stateUnder(name), withChanges));
    step = checkpoint.step();
  }

  private void restoreAttack(String name, State saved, boolean withChanges) {
    try {
      if (!saved.names().isEmpty()) {
        saved.loadInto(attacks.get(name));
      }
    } catch (IllegalArgumentException e) {
      if (!withChanges) {
        throw e;
      }
      LogManager.getLogger()
          .info("{}: starts afresh, since it has changed ({})", name, e.getMessage());
    }
  }

  @Override
  public StepPhase phase() {
    return phase;
  }

  @Override
  public long step() {
    return step;
  }

  @Override
  public Snapshot snapshot() {
    return new Snapshot(parameters().retain(), ImmutableSortedMap.of());
  }

  @Override
  public Assignments assignments() {
    return plan().assignments();
  }

  @Override
  public long stepsPerEpoch() {
    return plan().steps();
  }

  @Override
  public StepsPerEpoch epoch() {
    return plan();
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    WorkerCounts onTime = new WorkerCounts(step, 0, 0, 0);
    return ImmutableList.copyOf(Collections.nCopies(plan().settings().count(), onTime));
  }
}
