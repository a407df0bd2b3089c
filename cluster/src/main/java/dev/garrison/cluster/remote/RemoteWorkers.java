package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.MedianResponseTime;
import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.pools.InboundRoute;
import dev.garrison.cluster.update.UpdateSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.logging.log4j.LogManager;

/** A pool's workers, with the links to their nodes. Only the training loop asks them for steps. */
final class RemoteWorkers {
  private final RunSetup run;
  private final Codec codec;
  private final PendingAnswers board;
  private final WorkerTallies tallies;
  private final RowBuffers<Payload> rows;
  private final Map<Integer, ProposalReceiver> receptions = new LinkedHashMap<>();
  private final ImmutableList<NodeLink> links;
  private final WaitAccount waits = new WaitAccount();

  /** Does not dial yet. {@code opening} gives the first message to the node of some workers. */
  RemoteWorkers(
      List<Route> nodes,
      RunSetup run,
      UpdateSpec update,
      Function<ImmutableSet<Integer>, OpenMessage> opening,
      PoolDatagrams datagrams,
      PendingAnswers board,
      ScheduledExecutorService timer) {
    this.run = run;
    this.board = board;
    this.codec = run.codec().codec();
    int count = run.workers().count();
    int length = codec.length(run.dimension());
    this.tallies = new WorkerTallies(count);
    this.rows = new RowBuffers<>(() -> codec.payload(length));
    StateKind honest = StateKind.of(update, codec, List.of());
    for (int id = 0; id < count; id++) {
      if (!run.workers().silent().contains(id)) {
        Optional<DatagramAssembler> assembler = datagrams.assembler(id, run.dimension());
        receptions.put(
            id,
            new ProposalReceiver(
                id, length, run.stateSize(), codec, rows, honest, tallies, board, assembler));
        receptions.get(id).backup().sends(update.lookAhead());
        if (run.workers().attacked().contains(id)) {
          receptions.get(id).backup().attacks(StateKind.HIDDEN);
        }
      }
    }
    NodeLink.Listener listener = board::poke;
    ImmutableList.Builder<NodeLink> all = ImmutableList.builder();
    for (int node = 0; node < nodes.size(); node++) {
      ImmutableMap<Integer, ProposalReceiver> hosted = hostedBy(node, nodes.size());
      if (!hosted.isEmpty()) {
        OpenMessage open = opening.apply(hosted.keySet());
        Optional<DatagramSession> port = datagrams.session(node, hosted.keySet());
        all.add(new NodeLink(nodes.get(node), open, codec, hosted, tallies, port, timer, listener));
      } else if (!(nodes.get(node) instanceof InboundRoute)) {
        LogManager.getLogger()
            .info(
                "{}: stays idle, since {}",
                nodes.get(node),
                node < count
                    ? "its workers are colluding attackers, which the server simulates"
                    : "there are more nodes than --nb-workers");
      }
    }
    this.links = all.build();
  }

  private ImmutableMap<Integer, ProposalReceiver> hostedBy(int node, int nodes) {
    return ImmutableMap.copyOf(Maps.filterKeys(receptions, worker -> worker % nodes == node));
  }

  ImmutableList<NodeLink> links() {
    return links;
  }

  Collection<ProposalReceiver> receptions() {
    return receptions.values();
  }

  Optional<ProposalReceiver> reception(int worker) {
    return Optional.ofNullable(receptions.get(worker));
  }

  WorkerTallies tallies() {
    return tallies;
  }

  WaitAccount waits() {
    return waits;
  }

  PendingAnswers board() {
    return board;
  }

  /** How many of a step's proposals must come from workers, since no adversary forges them. */
  int unforged(StepRequest request, int proposals) {
    long forged = run.workers().silent().stream().filter(request::includes).count();
    return (int) Math.max(1, proposals - forged);
  }

  /** Starts a step, and the measurement of its time. */
  MedianResponseTime begin(StepRequest request) {
    receptions.values().forEach(one -> one.begin(request.includes(one.worker())));
    MedianResponseTime half =
        new MedianResponseTime(asks().values().stream().mapToInt(List::size).sum());
    board.begin(half);
    return half;
  }

  /** Requests the step from every idle worker of every ready node; returns whether it asked any. */
  boolean ask(ParameterUpdate what) {
    boolean any = false;
    for (StepRequests.Request request : requests(what)) {
      any |= request.send().getAsBoolean();
    }
    return any;
  }

  /** Returns the requests to the idle workers of every ready node, without sending them. */
  List<StepRequests.Request> requests(ParameterUpdate what) {
    List<StepRequests.Request> requests = new ArrayList<>();
    asks()
        .forEach((link, idle) -> {
          int firstHosted = link.receptions().keySet().iterator().next();
          requests.add(new StepRequests.Request(firstHosted, idle, () -> ask(link, idle, what)));
        });
    return requests;
  }

  private static boolean ask(NodeLink link, List<ProposalReceiver> idle, ParameterUpdate what) {
    idle.forEach(reception -> reception.expect(what.step()));
    boolean isAsked = link.ask(what, idle.stream().map(ProposalReceiver::worker).toList());
    if (!isAsked) {
      idle.forEach(ProposalReceiver::lost);
    }
    return isAsked;
  }

  /** Sends the new parameters to nodes that keep them but have no idle worker. */
  void askIdle(ParameterUpdate what) {
    Set<NodeLink> asked = asks().keySet();
    if (codec.packsSigns()) {
      links.stream()
          .filter(link -> link.isReady() && !asked.contains(link))
          .forEach(link -> link.ask(what, List.of()));
    }
  }

  private Map<NodeLink, List<ProposalReceiver>> asks() {
    Map<NodeLink, List<ProposalReceiver>> asks = new LinkedHashMap<>();
    for (NodeLink link : links) {
      List<ProposalReceiver> open =
          link.receptions().values().stream().filter(ProposalReceiver::isOpen).toList();
      if (link.isReady() && !open.isEmpty()) {
        asks.put(link, open);
      }
    }
    return asks;
  }

  StepResults results(Collection<WorkerResult> answers) {
    return new StepResults(ImmutableList.copyOf(answers), rows::give);
  }

  /**
   * Replaces an answer by a multiple in another row, since the worker's backup may share its own.
   */
  WorkerResult scaled(WorkerResult answer, float weight) {
    if (!(answer.proposal() instanceof Payload.Floats original)) {
      return answer;
    }
    Payload scaled = rows.take();
    Vectors.scale(weight, original.values(), scaled.toFloats(), 0, original.dimension());
    drop(answer);
    return new WorkerResult(answer.worker(), scaled, answer.loss(), answer.averages());
  }

  /**
   * Frees the spare rows if backups hold others, to leave room for the states that are collected.
   */
  void trimRows() {
    if (receptions.values().stream().anyMatch(one -> one.backup().holdsRow())) {
      rows.trim();
    }
  }

  /** Returns the workers whose backup passes a test. */
  Set<Integer> withBackup(Predicate<WorkerBackup> test) {
    return receptions.values().stream()
        .filter(one -> test.test(one.backup()))
        .map(ProposalReceiver::worker)
        .collect(ImmutableSet.toImmutableSet());
  }

  void drop(WorkerResult answer) {
    rows.give(answer.proposal());
  }
}
