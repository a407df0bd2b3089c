package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.TrafficMeter;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.dial.Backoff;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.pools.InboundRoute;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.cluster.wire.proto.StateAsked;
import dev.garrison.cluster.wire.proto.StateRestored;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.Reason;
import dev.garrison.core.Version;
import dev.garrison.experiments.Parameters;
import io.grpc.ClientCall;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The parameter server's link to one node. It reconnects with back-off whenever the connection
 * ends, or waits until a site dials again, and then restores the state of the workers. Any thread.
 */
final class NodeLink implements InboundRoute.Link, AutoCloseable {
  /** Time for the node to answer the call, including the lookup, TLS and the greeting. */
  private static final Duration REACHED_WITHIN = Duration.ofSeconds(15);

  /**
   * Full sets of proposals that a node may send per step: one is expected, the others allow for
   * late and malformed ones.
   */
  private static final int ROOM = 4;

  /** Frames of a proposal beyond those that its length needs. */
  private static final int SPARE_FRAMES = 16;

  /** Where a link stands. */
  private enum State {
    /** There is no connection; the node is dialled again later. */
    DOWN,

    /** There is a connection, and the node has not said yet that it is ready. */
    CONNECTING,

    /** The node takes requests. */
    READY,

    /** The run is over: nothing follows but the end of the last connection. */
    CLOSED
  }

  /** Handles the events of the link. Called by any thread, without a lock; must not block. */
  interface Listener {
    /** The node became ready, or the connection ended. */
    void changed();

    /** The node answered a request for an evaluation, which only an evaluator gets. */
    default void evaluated(Evaluated evaluated) {}
  }

  private final Route node;
  private final Open open;
  private final OpenMessage opening;
  private final Codec codec;
  private final ImmutableMap<Integer, ProposalReceiver> receptions;
  private final WorkerTallies tallies;

  private final Optional<DatagramSession> datagrams;
  private final ScheduledExecutorService timer;
  private final Listener listener;
  private final NodeReports reports;

  /** That of a node. A seat has none, since each of its holders brings its own. */
  private final Account account;

  /** How many of the node's workers the run itself has break the protocol, or lie. */
  private final int attacked;

  private final Backoff backoff = new Backoff(new SplittableRandom());
  private Optional<Connection> connection = Optional.empty();
  private OptionalInt laterStateSize = OptionalInt.empty();
  private Optional<NodeMessages> inbox = Optional.empty();
  private Optional<StateReceiver> memoryAsked = Optional.empty();
  private Optional<String> refusal = Optional.empty();
  private final TrafficMeter traffic = new TrafficMeter();
  private final NodeModelState parameters;
  private int generation;
  private State state = State.DOWN;
  private long readySince;
  private volatile OptionalLong probeHash = OptionalLong.empty();

  /**
   * @param opening opens the run there
   * @param codec of the run
   * @param receptions of the workers hosted there
   * @param datagrams for the workers that send proposals as datagrams; empty if there are none
   * @param timer runs delayed tasks
   */
  NodeLink(
      Route node,
      OpenMessage opening,
      Codec codec,
      ImmutableMap<Integer, ProposalReceiver> receptions,
      WorkerTallies tallies,
      Optional<DatagramSession> datagrams,
      ScheduledExecutorService timer,
      Listener listener) {
    this.node = node;
    this.open = opening.open();
    this.opening = opening;
    this.codec = codec;
    this.receptions = receptions;
    this.tallies = tallies;

    this.datagrams = datagrams;
    this.timer = timer;
    this.listener = listener;
    this.account = new Account(node::toString);
    this.attacked = (int) open.getAttackedList().stream().filter(receptions::containsKey).count();
    this.parameters = new NodeModelState(open.getKeeps());
    this.reports = new NodeReports(node, ImmutableSortedSet.copyOf(receptions.keySet()));
  }

  Route node() {
    return node;
  }

  ImmutableMap<Integer, ProposalReceiver> receptions() {
    return receptions;
  }

  /** As the node last claimed it. */
  OptionalLong probeHash() {
    return probeHash;
  }

  boolean hasFallenBack() {
    return reports.hasFallenBack();
  }

  synchronized boolean isReady() {
    return state == State.READY;
  }

  /** The node's reason for refusing the run; empty if it did not refuse. */
  synchronized Optional<String> refusal() {
    return refusal;
  }

  private synchronized void connect() {
    if (state == State.CLOSED) {
      return;
    }
    state = State.CONNECTING;
    Connection next = new Connection(node.channel(), traffic, account);
    NodeMessages reader = use(next, account);
    generation++;
    Open.Builder first = open.toBuilder().setGeneration(generation);
    datagrams.ifPresent(port -> first.setDatagrams(port.open()));
    next.start(first.build(), opening.modelFile(), reader::receive, this::ended);
    timer.schedule(
        () -> {
          if (!next.isReached()) {
            next.cut("no answer within " + REACHED_WITHIN.toSeconds() + " s");
          }
        },
        REACHED_WITHIN.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  private NodeMessages use(Connection next, Account payer) {
    connection = Optional.of(next);
    inbox =
        Optional.of(
            new NodeMessages(
                receptions, open.getWorkerCount(), tallies, payer, new Conversation(next)));
    return inbox.get();
  }

  @Override
  public synchronized void attach(
      ClientCall<Frame<ToNode>, Frame<ToServer>> call, Account ofSite, boolean resumes) {
    Connection next = new Connection(call);
    NodeMessages reader = use(next, ofSite);
    reader.skipOpening();
    next.start(reader::receive, this::ended);
    state = State.READY;
    if (resumes) {
      sendMemory();
    } else {
      receptions.values().forEach(one -> one.backup().restore(Map.of()));
    }
    timer.execute(listener::changed);
  }

  /**
   * Connects in the background; if there is no address, memory or thread for that now, tries again
   * later.
   */
  void dial() {
    if (node instanceof InboundRoute inbound) {
      inbound.bind(this);
      return;
    }
    try {
      connect();
    } catch (RuntimeException | Error e) {
      ended(new Connection.End(Reason.of(e), false));
    }
  }

  /**
   * Requests a step.
   *
   * @param workers hosted there that are to compute it; empty to only update the parameters that
   *     the node keeps
   * @return false if the node is not ready, or is still receiving an earlier request
   */
  synchronized boolean ask(ParameterUpdate what, List<Integer> workers) {
    if (!canTake()) {
      parameters.forget();
      return false;
    }
    inbox.orElseThrow().allow(ROOM * receptions.size() * (proposalBytes() + framesBytes()));
    inbox.orElseThrow().excuse(2 * attacked);
    Connection to = connection.orElseThrow();
    to.models()
        .together(() -> {
          boolean floats = !codec.codesParameters() && !open.getKeeps();
          if (to.models().noteStep(floats ? Optional.of(what.parameters()) : Optional.empty())) {
            what.sendSame(to, workers);
            return;
          }
          if (node instanceof InboundRoute inbound && inbound.needsAverages()) {
            to.models().sendAverages(what.parameters());
          }
          parameters.send(what, workers, to);
        });
    return true;
  }

  private long proposalBytes() {
    return codec.vectorBytes(Math.toIntExact(open.getDimension()))
        + (long) Float.BYTES * laterStateSize.orElse(open.getStateSize());
  }

  /** What the frames of a proposal may cost beside their bytes. */
  private long framesBytes() {
    return Account.FRAME * (SPARE_FRAMES + open.getDimension() / PieceHeader.MOST);
  }

  synchronized void expectAverages(int size) {
    laterStateSize = OptionalInt.of(size);
  }

  /** Ends the step; its parameters may be closed after this. */
  synchronized void over() {
    parameters.over();
  }

  /** Handles a report that the node's parameters differ; returns false if that is impossible. */
  private synchronized boolean drifted(long step) {
    AtomicBoolean possible = new AtomicBoolean();
    if (isReady()) {
      Connection to = connection.orElseThrow();
      to.models()
          .together(() -> {
            to.models().noteStep(Optional.empty());
            possible.set(parameters.drifted(step, to));
          });
    }
    if (possible.get()) {
      reports.drifted();
    }
    return possible.get();
  }

  /** Traffic over all connections so far. */
  synchronized TrafficCounts traffic() {
    return new TrafficCounts(traffic.sent().sum(), traffic.received().sum(), parameters.resent());
  }

  /** Requests an evaluation; returns false if the node is not ready or is busy. */
  synchronized boolean askEvaluation(long step, Parameters at) {
    if (!isReady() || !connection.orElseThrow().isSent()) {
      return false;
    }
    inbox.orElseThrow().allow(0);
    inbox.orElseThrow().expectEvaluation();
    connection.orElseThrow().models().askEvaluation(step, at, false);
    return true;
  }

  /** Whether the server is waiting for a site's evaluation there. */
  synchronized boolean isScoring() {
    return connection.filter(Connection::isScoring).isPresent();
  }

  /** Whether the other end is a site, whose link and code may both be slow. */
  boolean isSite() {
    return node instanceof InboundRoute;
  }

  /**
   * Whether the node can take new parameters. Worker state may still be queued: it is sent first.
   */
  private boolean canTake() {
    return isReady() && connection.orElseThrow().isBroadcastSent();
  }

  /**
   * Ends a connection whose node takes nothing, and otherwise looks again later. A site is not
   * watched: it need not read while its own code runs, and at most one step and one evaluation wait
   * for it.
   */
  private synchronized void watch(Connection watched, SendDeadline deadline) {
    if (!isReady() || !connection.equals(Optional.of(watched))) {
      return;
    }
    if (deadline.isOver(!watched.isSent(), traffic.sent().sum())) {
      watched.cut("has taken nothing of what it is sent for a minute");
    } else {
      timer.schedule(
          () -> watch(watched, deadline), SendDeadline.INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Requests the state of the node's workers.
   *
   * @param limits for each worker
   * @return empty if the node is not ready, or still owes an earlier answer
   */
  synchronized Optional<StateReceiver> askMemory(
      long request, ImmutableMap<Integer, StateLimit> limits) {
    if (!isReady() || memoryAsked.filter(earlier -> !earlier.result().isDone()).isPresent()) {
      return Optional.empty();
    }
    StateReceiver intake = new StateReceiver(request, memoryChannel(), limits);
    memoryAsked = Optional.of(intake);
    inbox.orElseThrow().expect(intake);
    StateAsked asked = StateAsked.newBuilder().setRequest(request).build();
    connection.orElseThrow().send(ToNode.newBuilder().setStateAsked(asked).build());
    return memoryAsked;
  }

  /** Sends the workers' backups, if the node is ready and they hold anything. */
  synchronized void sendMemory() {
    if (!isReady()) {
      return;
    }
    Map<Integer, Map<String, float[]>> states =
        ImmutableMap.copyOf(Maps.transformValues(receptions, one -> one.backup().resume()));
    if (!states.values().stream().allMatch(Map::isEmpty)) {
      Connection to = connection.orElseThrow();
      to.models().together(() -> sendMemory(to, states));
    }
  }

  private void sendMemory(Connection to, Map<Integer, Map<String, float[]>> states) {
    states.forEach((worker, own) ->
        own.forEach((name, values) -> to.sendState(memoryChannel(), worker, name, values)));
    to.send(ToNode.newBuilder().setStateRestored(StateRestored.getDefaultInstance()).build());
  }

  private int memoryChannel() {
    return PieceHeader.memory(open.getWorkerCount());
  }

  /** Ends the connection; the node is dialled again. */
  synchronized void cut(String because) {
    connection.ifPresent(current -> current.cut(because));
  }

  /** Ends the connection for good, without waiting until it has ended. */
  synchronized void hangUp() {
    state = State.CLOSED;
    connection.ifPresent(current -> current.cut("the run is over"));
  }

  /** Ends the connection for good and waits for that. */
  @Override
  public void close() {
    Optional<Connection> last;
    synchronized (this) {
      last = connection;
      hangUp();
    }
    last.ifPresent(Connection::awaitEnd);
  }

  private void ended(Connection.End end) {
    clear(end);
    listener.changed();
  }

  private synchronized void clear(Connection.End end) {
    connection = Optional.empty();
    inbox.ifPresent(NodeMessages::forgetState);
    inbox = Optional.empty();
    if (isReady()) {
      backoff.lasted(Duration.ofNanos(System.nanoTime() - readySince));
    }
    parameters.forget();
    datagrams.ifPresent(DatagramSession::close);
    receptions.values().forEach(ProposalReceiver::lost);
    memoryAsked.ifPresent(StateReceiver::fail);
    memoryAsked = Optional.empty();
    if (end.oversized()) {
      receptions.keySet().forEach(tallies::malformed);
    }
    if (state != State.CLOSED) {
      state = State.DOWN;
      if (!(node instanceof InboundRoute)) {
        reports.down(end.reason());
        timer.schedule(
            this::dial, backoff.next().plus(account.penalty()).toMillis(), TimeUnit.MILLISECONDS);
      }
    }
  }

  private void ready(Connection from, String version, String host) {
    if (version.equals(Version.read())) {
      begin(from, host);
      listener.changed();
    } else {
      refused(from, "runs Garrison %s, the parameter server %s".formatted(version, Version.read()));
    }
  }

  private synchronized void begin(Connection from, String host) {
    if (state != State.CONNECTING || !connection.equals(Optional.of(from))) {
      return;
    }
    state = State.READY;
    readySince = System.nanoTime();
    refusal = Optional.empty();
    reports.ready(host);
    sendMemory();
    watch(from, new SendDeadline());
  }

  private synchronized void refused(Connection from, String reason) {
    reports.refused(reason);
    refusal = Optional.of(reason);
    from.cut(NodeReports.REFUSED);
  }

  /** Handles what the node reports on one connection. */
  private final class Conversation implements NodeMessages.Listener {
    private final Connection with;

    Conversation(Connection with) {
      this.with = with;
    }

    @Override
    public void ready(String version, String host) {
      NodeLink.this.ready(with, version, host);
    }

    @Override
    public void kernels(OptionalLong hash, boolean fallback) {
      probeHash = hash;
      if (fallback) {
        reports.fellBack();
      }
    }

    @Override
    public boolean wants(List<String> arguments) {
      Optional<Iterator<ToNode>> parts = opening.data().answer(node, arguments);
      parts.ifPresent(with::send);
      return parts.isPresent();
    }

    @Override
    public void refused(String reason) {
      NodeLink.this.refused(with, reason);
    }

    @Override
    public void malformed(String problem) {
      reports.malformed(problem);
    }

    @Override
    public void failed(int worker, String problem) {
      reports.failed(worker, problem);
    }

    @Override
    public void cutOff(String why) {
      with.cut(why);
    }

    @Override
    public void evaluated(Evaluated evaluated) {
      listener.evaluated(evaluated);
    }

    @Override
    public boolean drifted(long step) {
      return NodeLink.this.drifted(step);
    }
  }
}
