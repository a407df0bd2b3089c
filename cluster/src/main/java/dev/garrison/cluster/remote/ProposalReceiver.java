package dev.garrison.cluster.remote;

import com.google.protobuf.ByteString;
import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.udp.Arrival;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.RunningAverages;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Assembles one worker's proposals from what its node sends, and counts late and malformed ones. No
 * input makes it throw. Any thread.
 *
 * <p>A worker is asked for one step at a time. The first fault in an answer ends it: the row is
 * dropped, the step stops waiting, and the rest of the answer is ignored.
 */
final class ProposalReceiver {
  private enum State {
    /** Ready for the next request. */
    FREE,
    /** The step waits for its proposal. */
    AWAITED,
    /** It has answered; the step waits for the last datagrams of its proposal. */
    ARRIVING,
    /** Its proposal has arrived; the step is not over. */
    ANSWERED,
    /** The step ended before its proposal arrived. The backup may still need that. */
    OVERDUE
  }

  private static final Optional<String> FINE = Optional.empty();

  private final int worker;
  private final int dimension;
  private final Codec codec;
  private final RowBuffers<Payload> rows;
  private final WorkerBackup backup;
  private final WorkerTallies tallies;
  private final PendingAnswers board;
  private final Optional<DatagramAssembler> datagrams;
  private final ResponseTimer timer = new ResponseTimer();
  private final WaitAllowance allowance = new WaitAllowance();
  private State state = State.FREE;
  private long asked = -1;

  /**
   * The step whose answer was broken off last. The rest of that answer is ignored, also if it
   * arrives after the request for another step.
   */
  private OptionalLong spoiled = OptionalLong.empty();

  /** Whether the current step expects nothing more from the worker. */
  private boolean settled;

  /** Whether values have come that no request explains, and that no answer has followed yet. */
  private boolean hasStrayValues;

  /** Whether the board counts the worker. A step asks one that has overrun, but does not wait. */
  private boolean awaited;

  /** The nanoseconds for which the current step waited for the worker, once it has stopped. */
  private OptionalLong awaitedFor = OptionalLong.empty();

  /** The nanoseconds that the allowance has paid for the latest request. */
  private long charged;

  private Payload row;
  private int next;
  private float loss;
  private RunningAverages averages;
  private float[] itsAverages = {};

  /**
   * @param stateSize number s of the model's running averages
   * @param codec of the proposals
   * @param board notified when the worker is done with a step
   * @param datagrams receives its values; empty if they come over the stream
   */
  ProposalReceiver(
      int worker,
      int dimension,
      int stateSize,
      Codec codec,
      RowBuffers<Payload> rows,
      StateKind stateKind,
      WorkerTallies tallies,
      PendingAnswers board,
      Optional<DatagramAssembler> datagrams) {
    this.worker = worker;
    this.dimension = dimension;
    this.averages = new RunningAverages(stateSize);
    this.codec = codec;
    this.rows = rows;
    this.backup = new WorkerBackup(rows, stateKind);
    this.tallies = tallies;
    this.board = board;
    this.datagrams = datagrams;
  }

  synchronized void expectAverages(int size) {
    averages = new RunningAverages(size);
  }

  WorkerBackup backup() {
    return backup;
  }

  ResponseTimer timer() {
    return timer;
  }

  int worker() {
    return worker;
  }

  /**
   * Starts a new step.
   *
   * @param included whether the worker takes part
   */
  synchronized void begin(boolean included) {
    settled = !included;
    awaitedFor = OptionalLong.empty();
  }

  synchronized boolean isAwaited() {
    return awaited;
  }

  synchronized OptionalLong awaitedFor() {
    return awaitedFor;
  }

  synchronized boolean hasOverrun() {
    return allowance.hasOverrun();
  }

  /** Stops waiting for the worker until it proposes in time. */
  synchronized void suspend() {
    allowance.exhaust();
    stopAwaiting();
  }

  synchronized void limitWaits(long nanos) {
    allowance.limitTo(nanos);
  }

  synchronized void restoreAllowance() {
    allowance.restore();
  }

  /**
   * Charges a wait that began while the worker was awaited, unless its proposal has come since.
   * Returns true if it has now overrun the limit, which ends the wait for it. Takes nanoseconds.
   */
  synchronized boolean chargeWait(long waited) {
    if (state == State.ANSWERED) {
      return false;
    }
    long own = awaited ? waited : Math.clamp(awaitedFor.orElse(0) - charged, 0, waited);
    charged += own;
    boolean overruns = allowance.charge(own);
    if (overruns) {
      stopAwaiting();
    }
    return overruns;
  }

  private void stopAwaiting() {
    if (awaited) {
      awaited = false;
      awaitedFor = OptionalLong.of(timer.elapsed());
      board.lost();
    }
  }

  /** Whether the worker was asked for the current step, and its proposal may still come. */
  synchronized boolean isPending() {
    return state == State.AWAITED || state == State.ARRIVING;
  }

  /** Whether the worker can be asked: it is free and has not answered this step. */
  synchronized boolean isOpen() {
    return state == State.FREE && !settled;
  }

  /** Whether the worker is ready for the next request. */
  synchronized boolean isFree() {
    return state == State.FREE;
  }

  /** Whether the current step expects nothing more from the worker. */
  synchronized boolean isSettled() {
    return settled;
  }

  /** Whether the worker was asked, and has not answered. */
  synchronized boolean owesAnswer() {
    return state == State.AWAITED || state == State.OVERDUE;
  }

  synchronized boolean hasProposed() {
    return state == State.ANSWERED;
  }

  /** Prepares to receive the proposal of a step; the worker must be free. */
  synchronized void expect(long step) {
    if (state != State.FREE) {
      throw new IllegalStateException("worker " + worker + " is not done");
    }
    // This may run out of memory, so it comes before any change
    row = rows.take();
    state = State.AWAITED;
    asked = step;
    if (isSpoiled(step)) {
      spoiled = OptionalLong.empty();
    }
    next = 0;
    averages.clear();
    datagrams.ifPresent(some -> some.expect(step, row));
    backup.asked(step);
    timer.start();
    charged = 0;
    awaited = !allowance.hasOverrun();
    if (awaited) {
      board.asked();
    }
  }

  /**
   * Receives a piece of a proposal.
   *
   * @return the fault in one line; empty if there is none
   */
  synchronized Optional<String> piece(IncomingPiece<?> piece) {
    if (piece.header().step() == asked && awaitsLateRow()) {
      readLate(piece);
      return FINE;
    }
    // Pieces of other steps and duplicates are ignored here; answered() counts them once.
    if (piece.header().step() != asked || state != State.AWAITED) {
      noteIgnored(piece.header().step());
      return FINE;
    }
    if (datagrams.isPresent()) {
      return malformed("values beside its datagrams");
    }
    int count = piece.header().count();
    if (piece.header().offset() != next || count > dimension - next) {
      return malformed(
          "values %d to %d of its proposal after %d of %d"
              .formatted(
                  piece.header().offset(), piece.header().offset() + count, next, dimension));
    }
    if (!piece.read(codec, row, next)) {
      return malformed("values that are not in the run's codec");
    }
    next += count;
    return FINE;
  }

  private void noteIgnored(long step) {
    hasStrayValues |= !isSpoiled(step) && !isOverdue(step);
  }

  private boolean isOverdue(long step) {
    return step == asked && state == State.OVERDUE;
  }

  private boolean awaitsLateRow() {
    return state == State.OVERDUE && row != null;
  }

  /** A fault in a late proposal is not counted, since no step uses it. */
  private void readLate(IncomingPiece<?> piece) {
    int count = piece.header().count();
    if (piece.header().offset() == next
        && count <= dimension - next
        && piece.read(codec, row, next)) {
      next += count;
    } else {
      missRow();
    }
  }

  /**
   * Receives some of the batch's part in the model's running averages.
   *
   * @return the fault in one line; empty if there is none
   */
  synchronized Optional<String> averages(long step, ByteString values) {
    if (step != asked || state != State.AWAITED) {
      noteIgnored(step);
      return FINE;
    }
    return averages.add(values) ? FINE : malformed("too many running averages");
  }

  /**
   * The worker reports that it is done.
   *
   * @param sent whether it sent a proposal
   * @return the fault in one line; empty if there is none
   */
  synchronized Optional<String> answered(long step, boolean sent, float itsLoss) {
    boolean followsStrayValues = hasStrayValues;
    hasStrayValues = false;
    if (step == asked && state == State.AWAITED) {
      Optional<String> fault = answeredInTime(sent, itsLoss);
      if (fault.isEmpty() && followsStrayValues) {
        tallies.malformed(worker);
        return Optional.of("worker " + worker + ": values that it was not asked for");
      }
      return fault;
    }
    if (isSpoiled(step)) {
      return FINE;
    }
    if (sent || !isOverdue(step)) {
      tallies.late(worker);
    }
    if (sent && isOverdue(step)) {
      allowance.proposed(timer.elapsed());
    }
    // A worker that names a later step confuses two: the right answer will not come.
    if (step >= asked && state == State.OVERDUE) {
      if (awaitsLateRow()) {
        finishLateRow(step == asked, sent);
      }
      state = State.FREE;
    } else if (step > asked) {
      spoil();
    }
    return FINE;
  }

  private void finishLateRow(boolean isOfItsStep, boolean sent) {
    if (isOfItsStep && sent && next == dimension) {
      backup.arrivedLate(row);
    } else if (!isOfItsStep || sent || next > 0) {
      backup.missed();
    }
    giveUpRow();
  }

  private Optional<String> answeredInTime(boolean sent, float itsLoss) {
    int expected = sent && datagrams.isEmpty() ? dimension : 0;
    if (next != expected) {
      return malformed("%d values of %d in its proposal".formatted(next, expected));
    }
    loss = itsLoss;
    Optional<float[]> whole = averages.take();
    if (sent && whole.isEmpty()) {
      return malformed("running averages are missing");
    }
    itsAverages = whole.orElse(itsAverages);
    if (!sent) {
      giveUpRow();
      state = State.FREE;
      settle(false);
    } else if (datagrams.isPresent()) {
      state = State.ARRIVING;
      backup.arrived(row, false);
      datagrams.get().allSent(this::arrived);
    } else {
      state = State.ANSWERED;
      backup.arrived(row, true);
      settle(true);
    }
    return FINE;
  }

  /** No more datagrams will come. */
  private synchronized void arrived(Arrival arrival) {
    if (datagrams.orElseThrow().isCurrent(arrival)) {
      stopAwaitingDatagrams();
    }
  }

  /** If the worker has answered, its proposal is what its datagrams have brought so far. */
  synchronized void stopAwaitingDatagrams() {
    if (state != State.ARRIVING) {
      return;
    }
    if (datagrams.orElseThrow().isEmpty()) {
      datagrams.get().countAllLost();
      missRow();
      state = State.FREE;
      settle(false);
    } else {
      state = State.ANSWERED;
      settle(true);
    }
  }

  /** Counts a protocol fault of this worker and drops the proposal that it is sending. */
  synchronized Optional<String> malformed(String problem) {
    tallies.malformed(worker);
    spoil();
    return Optional.of("worker " + worker + ": " + problem);
  }

  /**
   * Ends the step and returns the proposal if it has arrived. One that arrives later counts as
   * late.
   */
  synchronized Optional<WorkerResult> take() {
    stopAwaiting();
    if (state == State.AWAITED) {
      if (datagrams.isPresent() || !backup.needsEveryRow()) {
        missRow();
      }
      state = State.OVERDUE;
      return Optional.empty();
    }
    boolean there =
        state == State.ANSWERED || (state == State.ARRIVING && !datagrams.orElseThrow().isEmpty());
    if (state == State.ARRIVING && !there) {
      datagrams.orElseThrow().countAllLost();
      missRow();
    }
    if (state != State.OVERDUE) {
      state = State.FREE;
    }
    return there
        ? Optional.of(new WorkerResult(worker, finishRow(), loss, itsAverages))
        : Optional.empty();
  }

  /** Ends the step early for a worker that has not answered; returns whether it had not. */
  synchronized boolean expire() {
    return state == State.AWAITED && take().isEmpty();
  }

  /**
   * Takes a proposal that has arrived, for whichever step it was. If there is none, the worker goes
   * on with what it does.
   */
  synchronized Optional<WorkerResult> takeArrived() {
    if (state != State.ANSWERED) {
      return Optional.empty();
    }
    state = State.FREE;
    // It may have been asked for an earlier step: it has its share in this one all the same
    settled = true;
    return Optional.of(new WorkerResult(worker, finishRow(), loss, itsAverages));
  }

  /** Ends a step that is discarded, and drops its proposal. */
  synchronized void abandon() {
    stopAwaiting();
    if (row != null && !awaitsLateRow()) {
      missRow();
      state = state == State.AWAITED ? State.OVERDUE : State.FREE;
    }
    backup.abandon();
  }

  /** What was taken does not count: the worker may be asked again in this step. */
  synchronized void reopen() {
    settled = false;
  }

  /** The step for which the worker was asked last. */
  synchronized long asked() {
    return asked;
  }

  private Payload finishRow() {
    boolean isWhole = datagrams.map(DatagramAssembler::isWhole).orElse(true);
    datagrams.ifPresent(some -> some.finish(row));
    backup.taken(isWhole, loss);
    Payload whole = row;
    row = null;
    return whole;
  }

  /**
   * The connection to the node was lost, and with it any unfinished answer. A proposal that has
   * arrived is kept.
   */
  synchronized void lost() {
    hasStrayValues = false;
    if (state == State.AWAITED) {
      giveUpRow();
      spoiled = OptionalLong.of(asked);
      state = State.FREE;
      stopAwaiting();
    } else if (state == State.OVERDUE) {
      if (awaitsLateRow()) {
        giveUpRow();
      }
      state = State.FREE;
    }
  }

  private boolean isSpoiled(long step) {
    return spoiled.isPresent() && spoiled.getAsLong() == step;
  }

  private void spoil() {
    if (state == State.AWAITED) {
      missRow();
      spoiled = OptionalLong.of(asked);
      state = State.FREE;
      settle(false);
    }
  }

  private void settle(boolean proposal) {
    if (!proposal) {
      backup.declined();
    }
    settled = true;
    timer.stop();
    if (proposal) {
      allowance.proposed(timer.elapsed());
    }
    board.settled(proposal);
    stopAwaiting();
  }

  /** Gives up a row that the worker may have added to its momentum. */
  private void missRow() {
    backup.missed();
    giveUpRow();
  }

  private void giveUpRow() {
    backup.withdraw();
    datagrams.ifPresent(DatagramAssembler::cancel);
    rows.give(row);
    row = null;
  }
}
