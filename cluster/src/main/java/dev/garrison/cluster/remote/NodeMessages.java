package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableMap;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.garrison.cluster.WithheldLoss;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.proto.Answered;
import dev.garrison.cluster.wire.proto.Averages;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.Ready;
import dev.garrison.cluster.wire.proto.ToServer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Reads what a node sends on one connection. The node is not trusted: each message is used, counted
 * or dropped; none causes an exception, and none takes more memory than the server's requests
 * allow. One thread at a time calls {@link #receive}; any thread calls the other methods.
 */
final class NodeMessages {
  /** Frames in which each worker may describe its state. */
  private static final int STATE_FRAMES = 32;

  /** Handles what the node reports. Called by the thread that reads. */
  interface Listener {
    /** The node is ready. */
    void ready(String version, String host);

    /** How the node says that it computes; called just before {@link #ready}. */
    default void kernels(OptionalLong probeHash, boolean fallback) {}

    /** The node asks for the files that these arguments name; returns whether they are offered. */
    default boolean wants(List<String> arguments) {
      return false;
    }

    /** The node refuses to take part, or to continue. */
    void refused(String reason);

    /** The node broke the protocol; this is already counted. */
    void malformed(String problem);

    /** A worker could not compute. */
    void failed(int worker, String problem);

    /** The node's account has cut it off; the connection has to end. */
    void cutOff(String why);

    /** The node answered a request for an evaluation. */
    void evaluated(Evaluated evaluated);

    /**
     * The node reports that its parameters differ from the server's; returns whether that is
     * possible.
     */
    boolean drifted(long step);
  }

  private final ImmutableMap<Integer, ProposalReceiver> receptions;
  private final int workerCount;
  private final WorkerTallies tallies;
  private final Account account;
  private final Listener listener;
  private final AtomicLong allowance = new AtomicLong();
  private final AtomicInteger excused = new AtomicInteger();
  private final AtomicInteger owedEvaluations = new AtomicInteger();
  private volatile Optional<StateReceiver> memory = Optional.empty();
  private boolean ready;
  private boolean askedForData;

  /** Whether the connection is about to end; further frames are ignored. */
  private boolean over;

  /**
   * @param receptions of the workers the node hosts
   * @param workerCount n
   * @param account pays for what was not asked for
   */
  NodeMessages(
      ImmutableMap<Integer, ProposalReceiver> receptions,
      int workerCount,
      WorkerTallies tallies,
      Account account,
      Listener listener) {
    this.account = account;
    this.receptions = receptions;
    this.workerCount = workerCount;
    this.tallies = tallies;
    this.listener = listener;
  }

  /** Sets how much the node may send from now on free of charge, as an {@link Account} counts. */
  void allow(long bytes) {
    allowance.set(bytes);
  }

  /** Sets how many malformed messages the run's own attack may cause from now on. */
  void excuse(int messages) {
    excused.set(messages);
  }

  /** Sets the receiver of the worker state that the node is about to be asked for. */
  void expect(StateReceiver intake) {
    memory = Optional.of(intake);
    allowance.addAndGet((long) STATE_FRAMES * Account.FRAME * receptions.size());
  }

  /** Lets go of any state, since timers keep an ended connection reachable for a while. */
  void forgetState() {
    memory = Optional.empty();
  }

  /** Allows one answer to the evaluation that the node is about to be asked for. */
  void expectEvaluation() {
    owedEvaluations.incrementAndGet();
  }

  /** Notes before the first frame that the run is open already, as it is at a site. */
  void skipOpening() {
    ready = true;
  }

  /** Reads a frame. */
  void receive(Frame<ToServer> frame) {
    if (over) {
      return;
    }
    if (!pays(frame)) {
      receptions.keySet().forEach(tallies::malformed);
      cutOff();
    } else if (frame instanceof IncomingPiece<ToServer> piece) {
      piece(piece);
    } else if (frame instanceof Frame.Control<ToServer> control) {
      control(control.message());
    } else if (frame instanceof Frame.Garbled<ToServer> garbled) {
      garbled.channel().stream()
          .mapToObj(channel -> reception(channel - 1L))
          .flatMap(Optional::stream)
          .findAny()
          .ifPresentOrElse(
              to -> report(to.malformed(garbled.problem())), () -> blameAll(garbled.problem()));
    }
  }

  private boolean pays(Frame<ToServer> frame) {
    long cost = cost(frame);
    if (allowance.getAndUpdate(left -> left >= cost ? left - cost : left) < cost) {
      return account.charge(cost);
    }
    account.delivered(frame.size());
    return true;
  }

  private static long cost(Frame<ToServer> frame) {
    int values =
        frame instanceof IncomingPiece<ToServer>
            ? frame.size()
            : frame.messageOr(ToServer.getDefaultInstance()).getAverages().getValues().size();
    return values + Account.ofMessage(frame.size() - values);
  }

  private void cutOff() {
    over = true;
    listener.cutOff(account.whyCutOff());
  }

  private void piece(IncomingPiece<ToServer> piece) {
    int channel = piece.header().channel();
    if (channel == PieceHeader.memory(workerCount)) {
      if (memory(intake -> intake.piece(piece))) {
        // State has a limit of its own, and on a slow link it may outlast several steps
        allowance.addAndGet((long) Float.BYTES * piece.header().count());
      }
    } else {
      reception(channel - 1L)
          .ifPresentOrElse(
              to -> report(to.piece(piece)), () -> blameAll("a vector on channel " + channel));
    }
  }

  private void control(ToServer message) {
    switch (message.getMessageCase()) {
      case READY -> ready(message.getReady());
      case REFUSED -> {
        over = true;
        listener.refused(PeerText.clean(message.getRefused().getReason()));
      }
      case DATA_WANTED -> {
        if (ready || askedForData || !listener.wants(message.getDataWanted().getArgumentsList())) {
          blameAll("a request for files that are not offered");
        }
        askedForData = true;
      }
      case ANSWERED -> answered(message.getAnswered());
      case AVERAGES -> averages(message.getAverages());
      case STATE_VECTOR -> memory(intake -> intake.vector(message.getStateVector()));
      case STATE_SENT -> memory(intake -> intake.sent(message.getStateSent()));
      case EVALUATED -> evaluated(message.getEvaluated());
      case DRIFTED -> {
        if (!listener.drifted(message.getDrifted().getStep())) {
          blameAll("parameters that drifted though they came in full");
        }
      }
      case HELLO, JOINED, PENDING -> blameAll("a greeting out of turn");
      case LEAVING, FINAL_MODEL_RECEIVED -> blameAll("a closing message out of turn");
      case MESSAGE_NOT_SET -> blameAll("an empty message");
    }
  }

  private void ready(Ready message) {
    if (ready) {
      blameAll("ready once more");
      return;
    }
    ready = true;
    listener.kernels(
        message.hasProbeHash() ? OptionalLong.of(message.getProbeHash()) : OptionalLong.empty(),
        message.getKernelFallback());
    listener.ready(PeerText.clean(message.getVersion()), PeerText.clean(message.getHost()));
  }

  private void averages(Averages some) {
    reception(some.getWorker())
        .ifPresentOrElse(
            to -> report(to.averages(some.getStep(), some.getValues())),
            () -> blameAll("running averages of another worker"));
  }

  private void answered(Answered answered) {
    // Ids from 2³¹ on are negative here and match no worker.
    Optional<ProposalReceiver> reception = reception(answered.getWorker());
    if (reception.isEmpty()) {
      blameAll("an answer of worker " + Integer.toUnsignedString(answered.getWorker()));
      return;
    }
    if (!answered.getProblem().isEmpty()) {
      listener.failed(answered.getWorker(), PeerText.clean(answered.getProblem()));
    }
    reception.get().timer().claim(answered.getComputeNanos());
    float loss = answered.getLossWithheld() ? WithheldLoss.FLOAT : answered.getLoss();
    report(reception.get().answered(answered.getStep(), answered.getSent(), loss));
  }

  private void evaluated(Evaluated evaluated) {
    if (owedEvaluations.get() == 0) {
      blameAll("an evaluation it was not asked for");
      return;
    }
    owedEvaluations.decrementAndGet();
    listener.evaluated(evaluated);
  }

  /** Hands a message to the receiver of the workers' state; returns whether that took it. */
  @CanIgnoreReturnValue
  private boolean memory(Function<StateReceiver, Optional<String>> message) {
    Optional<String> fault =
        memory.map(message).orElse(Optional.of("a memory it was not asked for"));
    fault.ifPresent(this::blameAll);
    return fault.isEmpty();
  }

  private Optional<ProposalReceiver> reception(long worker) {
    return worker < 0 || worker > Integer.MAX_VALUE
        ? Optional.empty()
        : Optional.ofNullable(receptions.get((int) worker));
  }

  private void report(Optional<String> problem) {
    problem.ifPresent(this::malformed);
  }

  private void malformed(String problem) {
    listener.malformed(problem);
    if (excused.getAndUpdate(left -> Math.max(0, left - 1)) == 0 && !account.malformed()) {
      cutOff();
    }
  }

  /**
   * Counts a fault for every worker of the node, as the culprit is unknown; their proposals are
   * kept.
   */
  private void blameAll(String problem) {
    receptions.keySet().forEach(tallies::malformed);
    malformed(problem);
  }
}
