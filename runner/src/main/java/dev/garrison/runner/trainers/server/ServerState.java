package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.core.Stateful;
import dev.garrison.core.state.State;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.notes.ResetWarning;
import dev.garrison.runner.optimizers.Snapshot;
import dev.garrison.runner.state.Checkpoint;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * All state that a parameter server's run carries from one step to the next, by its names in a
 * checkpoint: the optimizer's slots, and the state of workers, rules and a colluding attack. One
 * thread.
 */
final class ServerState {
  private static final Logger LOG = LogManager.getLogger();
  private static final String OPTIMIZER = "optimizer";

  private final ServerComponents parts;
  private final Map<String, Stateful> stateful = new LinkedHashMap<>();

  ServerState(ServerComponents parts) {
    this.parts = parts;
    stateful.put("workers", parts.pool);
    stateful.put(ResetWarning.PART, parts.resets);
    // First: the defence is built for the workers that it leaves in the run
    parts.audit.ifPresent(audit -> stateful.put("audit", audit));
    stateful.put("defence", parts.inUse);
    parts.state.ifPresent(averages -> stateful.put(Checkpoint.MODEL_STATE, averages));
    parts.adversary.ifPresent(adversary -> stateful.put("attack", adversary));
  }

  void add(String name, Stateful part) {
    stateful.put(name, part);
  }

  /** The parameters and the optimizer's slots. */
  Snapshot snapshot() {
    Snapshot model = parts.graph.snapshot();
    ImmutableSortedMap.Builder<String, Parameters> named = ImmutableSortedMap.naturalOrder();
    model.slots().forEach((name, slot) -> named.put(OPTIMIZER + "/" + name, slot));
    Parameters parameters =
        parts.state.map(averages -> averages.join(model.parameters())).orElse(model.parameters());
    return new Snapshot(parameters, named.build());
  }

  /** The state of workers, defence and attack. */
  State beside() {
    State all = new State();
    stateful.forEach((name, part) -> all.putAll(name, State.of(part)));
    return all;
  }

  /**
   * Restores a checkpoint.
   *
   * @param withChanges whether a part that has changed since may start afresh
   * @throws IllegalArgumentException if the checkpoint does not fit
   */
  void restore(Checkpoint checkpoint, boolean withChanges) {
    Parameters parameters = checkpoint.parameters();
    if (withChanges) {
      parts.graph.initialize(parameters.toArray());
    }
    restore(
        OPTIMIZER, withChanges, () -> parts.graph.restore(parameters, checkpoint.under(OPTIMIZER)));
    stateful.forEach((name, part) ->
        restore(name, withChanges, () -> checkpoint.stateUnder(name).loadInto(part)));
  }

  private static void restore(String name, boolean withChanges, Runnable restore) {
    try {
      restore.run();
    } catch (IllegalArgumentException e) {
      if (!withChanges) {
        throw e;
      }
      LOG.info("{}: begins anew where it is not what it was ({})", name, e.getMessage());
    }
  }
}
