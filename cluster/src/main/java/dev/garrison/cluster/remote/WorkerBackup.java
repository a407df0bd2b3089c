package dev.garrison.cluster.remote;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.update.LookAhead;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The server's copy of one worker's state, from which the worker resumes on a new connection.
 *
 * <p>The copy is <em>current</em> if it includes every proposal that a step has taken. Where the
 * proposal is the momentum, keeping the latest row achieves that. Where it is a {@link LookAhead},
 * the copy advances by every row, late ones too. After it has missed one, it is only close until
 * the next collection. Any other state is current only from its collection to the next proposal. To
 * resume from an outdated copy is a <em>reset</em>.
 *
 * <p>A row goes back only to its sender, and only if it is finite. Thread-safe.
 */
final class WorkerBackup {
  private static final String MOMENTUM = "momentum";

  /**
   * A proposal that no step has taken yet. It outlasts its connection.
   *
   * @param isWhole whether it is certain that no value was lost on the way
   * @param followsReset whether it is the first one since a reset
   */
  private record Pending(Payload row, boolean isWhole, boolean followsReset) {}

  private final RowBuffers<Payload> rows;
  private StateKind kind;
  private boolean isAttacker;

  private Optional<LookAhead> lookAhead = Optional.empty();

  /** The state as it was last collected or restored, advanced by any look-aheads since. */
  private Map<String, float[]> collected = Map.of();

  /** Whether only this object has the momentum in {@link #collected}, so that it may change. */
  private boolean ownsMomentum;

  /** Whether the worker's momentum may have advanced by a row that the copy lacks. */
  private boolean hasMissedRow;

  /** Whether a look-ahead has advanced the copy since it was collected or restored. */
  private boolean isAdvanced;

  private long askedStep;

  /** The step of the latest look-ahead in the copy, unless the worker has been restored since. */
  private OptionalLong addedStep = OptionalLong.empty();

  /** A proposal that supersedes {@link #collected}; null if there is none. */
  private Payload latestRow;

  /** Null if there is none. */
  private Pending pending;

  /** Whether a collected state has shown that {@link #kind} does not describe this worker. */
  private boolean hasHiddenState;

  private boolean lacksProposals;
  private boolean hasOpenRequest;
  private boolean hasAbandonedStep;
  private boolean nextFollowsReset;
  private boolean hasUnreportedReset;

  WorkerBackup(RowBuffers<Payload> rows, StateKind kind) {
    this.rows = rows;
    this.kind = kind;
  }

  /** Notes that the worker runs a local attack, under which its state is of this kind. */
  synchronized void attacks(StateKind underAttack) {
    kind = underAttack;
    isAttacker = true;
  }

  /** Notes the run's look-ahead, before any request; empty if proposals are the momentum. */
  synchronized void sends(Optional<LookAhead> ofRun) {
    lookAhead = ofRun;
  }

  /** Whether the copy advances by every row, and so also needs those that come too late. */
  synchronized boolean needsEveryRow() {
    return lookAhead.isPresent() && actualKind() == StateKind.SENT;
  }

  /** Notes a request for a proposal, which may advance the worker's state. */
  synchronized void asked(long step) {
    // For a repeated step, a node sends its row again, but a site may compute a new one
    hasMissedRow |= addedStep.equals(OptionalLong.of(step));
    askedStep = step;
    hasOpenRequest = true;
  }

  /** Notes a proposal that has arrived. The caller keeps the row until it is taken or withdrawn. */
  synchronized void arrived(Payload row, boolean isWhole) {
    pending = new Pending(row, isWhole, nextFollowsReset);
    nextFollowsReset = false;
  }

  /** Notes a whole proposal that no step takes. The caller keeps the row. */
  synchronized void arrivedLate(Payload row) {
    hasOpenRequest = false;
    hasAbandonedStep = false;
    if (needsEveryRow()) {
      advance(row);
    }
  }

  /** Notes that the worker may have computed a proposal which will not arrive. */
  synchronized void missed() {
    hasMissedRow = true;
  }

  /** Forgets a proposal that has arrived, if there is one. */
  synchronized void withdraw() {
    nextFollowsReset |= pending != null && pending.followsReset();
    pending = null;
  }

  /** Notes an answer without a valid proposal. A simulated attacker has computed one even so. */
  synchronized void declined() {
    lacksProposals |= isAttacker && actualKind() != StateKind.NONE;
  }

  /** Notes that a step takes the proposal that has arrived. */
  synchronized void taken(boolean isWhole, float loss) {
    Payload row = pending.row();
    hasUnreportedReset |= pending.followsReset();
    pending = null;
    hasOpenRequest = false;
    hasAbandonedStep = false;
    if (actualKind() != StateKind.SENT || !isWhole) {
      lacksProposals = actualKind() != StateKind.NONE;
      hasMissedRow = true;
      return;
    }
    if (lookAhead.isPresent()) {
      advance(row);
      return;
    }
    // A non-finite update leaves the momentum as it is. Scanning every row would slow each step, so
    // a row with a finite loss is scanned only when it is needed.
    if (Float.isFinite(loss) || isFinite(row)) {
      rows.share(row);
      replaceRow(row);
      lacksProposals = false;
    }
  }

  /** Adds a look-ahead to the copy. The error from a missed row at least halves with each one. */
  private void advance(Payload row) {
    if (isFinite(row)) {
      float[] next = ownsMomentum ? collected.get(MOMENTUM) : new float[row.dimension()];
      computeMomentumAfter(row, next);
      collected = Map.of(MOMENTUM, next);
      ownsMomentum = true;
      addedStep = OptionalLong.of(askedStep);
      isAdvanced = true;
      lacksProposals |= hasMissedRow;
    }
  }

  /** A worker without a finite momentum begins with zeros. */
  private void computeMomentumAfter(Payload row, float[] next) {
    float[] kept = collected.get(MOMENTUM);
    boolean isUsable =
        ownsMomentum || (kept != null && kept.length == next.length && Vectors.allFinite(kept));
    lookAhead.orElseThrow().advance(isUsable ? kept : new float[next.length], row.toFloats(), next);
  }

  /**
   * Notes that the step is discarded. A resumed run repeats it, so no checkpoint may include it.
   */
  synchronized void abandon() {
    hasAbandonedStep = hasOpenRequest;
  }

  /** Returns the state for a new connection, and notes a reset if that state is outdated. */
  synchronized Map<String, float[]> resume() {
    boolean dropsPending = false;
    if (pending != null && actualKind() != StateKind.NONE) {
      if (actualKind() == StateKind.HIDDEN || !pending.isWhole()) {
        dropsPending = true;
      } else if (isFinite(pending.row())) {
        return stateAfter(pending.row());
      }
    }
    nextFollowsReset |= dropsPending || !isCurrent();
    if (needsEveryRow()) {
      // From here on, the worker has the copy's momentum
      lacksProposals = false;
      hasMissedRow = dropsPending;
      addedStep = OptionalLong.empty();
    }
    return state();
  }

  private Map<String, float[]> stateAfter(Payload row) {
    if (lookAhead.isEmpty()) {
      return asState(row);
    }
    nextFollowsReset |= hasMissedRow || !isCurrent();
    float[] next = new float[row.dimension()];
    computeMomentumAfter(row, next);
    return Map.of(MOMENTUM, next);
  }

  /** Returns the copy. Its arrays never change. */
  synchronized Map<String, float[]> state() {
    ownsMomentum = false;
    return latestRow != null && isFinite(latestRow) ? asState(latestRow) : collected;
  }

  /** Takes the state that the worker has sent between two steps. */
  synchronized void collect(Map<String, float[]> state) {
    if (hasAbandonedStep && isCurrent()) {
      return;
    }
    // A site may run any code, so what it keeps is compared with what it has sent
    if (latestRow != null && !hasOpenRequest && isCurrent()) {
      hasHiddenState |= !Arrays.equals(latestRow.toFloats(), state.get(MOMENTUM));
    } else if (isAdvanced && !hasMissedRow && !hasOpenRequest && isCurrent()) {
      hasHiddenState |= !Arrays.equals(collected.get(MOMENTUM), state.get(MOMENTUM));
    }
    replaceState(state);
    lacksProposals = hasAbandonedStep;
  }

  /** Starts again from a checkpoint's state, or from an empty one. */
  synchronized void restore(Map<String, float[]> state) {
    hasHiddenState = false;
    hasUnreportedReset = false;
    replaceState(state);
    lacksProposals = false;
    hasAbandonedStep = false;
    nextFollowsReset = false;
    addedStep = OptionalLong.empty();
  }

  /** Whether a run that resumes from {@link #state} would begin with a reset of this worker. */
  synchronized boolean isOutdated() {
    return !isCurrent() || nextFollowsReset || (pending != null && pending.followsReset());
  }

  /** Whether a step has taken the first proposal after a reset, since the last call. */
  synchronized boolean takeReset() {
    boolean wasReset = hasUnreportedReset;
    hasUnreportedReset = false;
    return wasReset;
  }

  /** Whether the copy occupies a row of the pool, or as much memory. */
  synchronized boolean holdsRow() {
    return latestRow != null || isAdvanced;
  }

  private StateKind actualKind() {
    Set<String> expected = kind == StateKind.SENT ? Set.of(MOMENTUM) : Set.of();
    return hasHiddenState || !expected.containsAll(collected.keySet()) ? StateKind.HIDDEN : kind;
  }

  private boolean isCurrent() {
    return !lacksProposals && (latestRow == null || isFinite(latestRow));
  }

  private void replaceState(Map<String, float[]> state) {
    collected = Map.copyOf(state);
    ownsMomentum = false;
    isAdvanced = false;
    hasMissedRow = false;
    replaceRow(null);
  }

  private void replaceRow(Payload row) {
    if (latestRow != null) {
      rows.give(latestRow);
    }
    latestRow = row;
  }

  private static boolean isFinite(Payload row) {
    return Vectors.allFinite(row.toFloats());
  }

  private static Map<String, float[]> asState(Payload row) {
    return Map.of(MOMENTUM, row.toFloats().clone());
  }
}
