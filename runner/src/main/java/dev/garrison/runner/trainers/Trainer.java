package dev.garrison.runner.trainers;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Ledger;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.WaitTimes;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.core.PluginKind;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.optimizers.Snapshot;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.records.RecordedStep;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.transport.Evaluator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A way to train: who has a model, who computes, and what happens in a step. The run around it
 * keeps the folder, the records, the checkpoints and the evaluations.
 *
 * <p>A plugin: its constructor takes {@link TrainerParts} and refuses a run that it does not
 * support. Then {@link #initialize} or {@link #restore} is called once, {@link #awaitReady} once,
 * and {@link #advance} for every step. One thread, unless a method says otherwise.
 */
public interface Trainer extends AutoCloseable {
  /** Trainers as plugins. */
  PluginKind<Trainer> KIND = PluginKind.of("trainer", Trainer.class);

  /**
   * Begins a new run.
   *
   * @param parameters the first model, length d; not modified
   */
  void initialize(float[] parameters);

  /**
   * Begins a new run from a trained model that has running averages, in the place of {@link
   * #initialize(float[])}. Unless overridden, it refuses.
   *
   * @param parameters length d; not modified
   * @param averages length s, at least 1; not modified
   */
  default void initializeTrained(float[] parameters, float[] averages) {
    throw HostFlags.INIT_FROM.refusal(
        "this trainer cannot take over running averages; choose another one");
  }

  /**
   * Resumes a run.
   *
   * @param checkpoint has what {@link #snapshot} and {@link #state} returned, by the same names;
   *     closed by the caller
   * @param withChanges whether a part that has changed since may start afresh; the model must
   *     always fit
   * @throws IllegalArgumentException if the checkpoint does not fit this run
   */
  void restore(Checkpoint checkpoint, boolean withChanges);

  /**
   * Waits until enough workers are there to begin.
   *
   * @param patience how long to wait for further workers once there are enough
   * @throws dev.garrison.core.UserException if too few come
   */
  default void awaitReady(Duration patience) {}

  /**
   * Tells a trainer that may skip steps where the run ends, before the first {@link #advance}.
   *
   * @param step the last one; non-positive for a run without an end
   */
  default void endsAt(long step) {}

  /**
   * Makes one step, unless the run was asked to stop and the step is abandoned.
   *
   * @param listener receives the step
   * @return whether another step follows: what the listener answered, or false for an abandoned
   *     step
   */
  boolean advance(StepListener listener);

  /** Which state is whole now. After {@link #advance} has returned or failed. */
  StepPhase phase();

  /** Steps made since the run's beginning, before it was resumed included. */
  long step();

  /**
   * The model that the run evaluates, between two steps. The trainer owns it; a caller that keeps
   * it retains it.
   */
  Parameters parameters();

  /** The nodes' own models between two steps. Unless overridden, there is only the run's. */
  default Optional<PeerModels> peers() {
    return Optional.empty();
  }

  /** The model and the vectors beside it, between two steps, taken without copying. */
  Snapshot snapshot();

  /**
   * All other state that a run needs to resume to the bit, between two steps. Names differ from
   * those of the snapshot's vectors; nobody modifies the arrays afterwards.
   */
  default Map<String, float[]> state() {
    return Map.of();
  }

  /** Returns where its rows and its model lie. */
  @Internal
  default RowSpace space() {
    return RowSpace.heap();
  }

  /** Least time between two calls of {@link #state} that are not for a checkpoint. */
  default Duration stateEvery() {
    return Duration.ZERO;
  }

  /** Which training examples each worker has. */
  Assignments assignments();

  /** Steps after which each example was used once on average, at least 1. */
  long stepsPerEpoch();

  /** Converts between steps and epochs. Unless overridden, each has {@link #stepsPerEpoch}. */
  default StepsPerEpoch epoch() {
    return this::stepsPerEpoch;
  }

  /** Late and malformed messages of each worker so far, by id. */
  ImmutableList<WorkerCounts> counts();

  /**
   * The evaluator of the model.
   *
   * @param here evaluates in this process; closed by the caller
   * @return closed by the caller, before this
   */
  default Evaluator evaluator(Evaluator here) {
    return here;
  }

  /** What else there is to say at the end of the run, in lines; empty if nothing. */
  default String note() {
    return "";
  }

  /** Why the run's attack may have been weaker than its name suggests, in a few words each. */
  default List<String> attackRemarks() {
    return List.of();
  }

  /** What may not be intended in the run's options, a line each. */
  default ImmutableList<String> warnings() {
    return ImmutableList.of();
  }

  /** Returns a line if the declared liars can halt this run by sending nothing. */
  @Internal
  default Optional<String> silenceRisk() {
    return Optional.empty();
  }

  /** Returns a warning if some workers have mostly sent no change in the steps so far. */
  @Internal
  default Optional<String> idleWorkers() {
    return Optional.empty();
  }

  @Override
  void close();

  /** The record that the defence keeps of each worker, if any. */
  default Optional<Ledger> ledger() {
    return Optional.empty();
  }

  /** Whether {@link #proposals} name all whom the defence excludes; merged rows have no worker. */
  @Internal
  default boolean tracesExclusions() {
    return false;
  }

  /** The rows that the defence got, if any. Only while the listener of {@link #advance} runs. */
  default Optional<RecordedStep> proposals() {
    return Optional.empty();
  }

  /**
   * Ids of the only workers that this process hears, like a node and its neighbours; empty for all.
   */
  default Optional<Set<Integer>> heardWorkers() {
    return Optional.empty();
  }

  /** Returns where the time of waiting for nodes went so far; empty if the run has no nodes. */
  @Internal
  default Optional<WaitTimes> waitTimes() {
    return Optional.empty();
  }

  /** The other processes of the run in which oneDNN failed its check, in words for people. */
  default Set<String> kernelFallbacks() {
    return Set.of();
  }
}
