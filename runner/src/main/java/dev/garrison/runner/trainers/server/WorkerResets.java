package dev.garrison.runner.trainers.server;

import com.google.common.base.Joiner;
import com.google.common.primitives.Ints;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.pools.RestoringPool;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.runner.notes.ResetWarning;
import dev.garrison.runner.notes.RunNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.logging.log4j.LogManager;

/**
 * Warns of workers that go on from an outdated state. Checkpoints hold the warnings, so a resume
 * keeps those of earlier steps, and drops those of the steps that it repeats. Not thread-safe.
 */
final class WorkerResets implements TypedStateful {
  /** A node that keeps reconnecting must not crowd out the run's other warnings. */
  private static final int MAX_WARNINGS = 20;

  private static final String OUTDATED = "outdated";

  private final WorkerPool pool;
  private final int workers;
  private final RunNotes notes;
  private final List<ResetWarning> warnings = new ArrayList<>();

  /** The senders whose state was outdated in the checkpoint, until their next proposal. */
  private final Set<Integer> outdated = new TreeSet<>();

  /** Follows a pool whose sender i belongs to worker i mod {@code workers}. */
  WorkerResets(WorkerPool pool, int workers, RunNotes notes) {
    this.pool = pool;
    this.workers = workers;
    this.notes = notes;
  }

  /** Records the resets that took effect in a step, which counts from 1. */
  void noteStep(long step, List<WorkerResult> answers) {
    Set<Integer> reset = new TreeSet<>();
    if (pool instanceof RestoringPool remote) {
      reset.addAll(remote.takeResets());
    }
    for (WorkerResult answer : answers) {
      if (outdated.remove(answer.worker())) {
        reset.add(answer.worker());
      }
    }
    if (reset.isEmpty()) {
      return;
    }
    ResetWarning warning = ResetWarning.of(step, names(reset));
    LogManager.getLogger().warn(warning.text());
    if (warnings.size() < MAX_WARNINGS) {
      boolean isLast = warnings.size() == MAX_WARNINGS - 1;
      keep(
          isLast
              ? new ResetWarning(step, warning.text() + "; any later resets are only in the log")
              : warning);
    }
  }

  /** Forgets a seat's holder, whose successor has no state to lose. */
  @Override
  public void forget(int seat) {
    outdated.remove(seat);
  }

  private String names(Set<Integer> senders) {
    if (pool instanceof SeatedPool) {
      return String.join(", ", senders.stream().map(pool::place).toList());
    }
    List<Integer> ids = senders.stream().map(id -> id % workers).distinct().sorted().toList();
    return (ids.size() == 1 ? "worker " : "workers ") + Joiner.on(", ").join(ids);
  }

  private void keep(ResetWarning warning) {
    warnings.add(warning);
    notes.warnUntilResume(warning.text());
  }

  /** Must follow the pool's own {@code state()}. Returns nothing for an undisturbed run. */
  @Override
  public State save() {
    Set<Integer> senders = new TreeSet<>(outdated);
    if (pool instanceof RestoringPool remote) {
      senders.addAll(remote.outdatedWorkers());
    }
    State state = new State();
    if (!senders.isEmpty()) {
      state.putValue(OUTDATED, Ints.toArray(senders));
    }
    if (!warnings.isEmpty()) {
      state.putValue(ResetWarning.NAME, warnings.toArray(ResetWarning[]::new));
    }
    return state;
  }

  @Override
  public void load(State state) {
    outdated.clear();
    state.find(OUTDATED, int[].class).map(Ints::asList).ifPresent(outdated::addAll);
    warnings.clear();
    ResetWarning.in(state).forEach(this::keep);
  }
}
