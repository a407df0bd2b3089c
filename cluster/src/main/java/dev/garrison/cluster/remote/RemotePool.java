package dev.garrison.cluster.remote;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.ArrivalWindow;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.StepTimeout;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WaitTimes;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.accounts.ServerClock;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.pools.RestoringPool;
import dev.garrison.cluster.pools.RunUpdates;
import dev.garrison.cluster.udp.UdpOptions;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.process.Daemons;
import dev.garrison.experiments.OneDnn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Workers on other machines: of m nodes, node w mod m hosts logical worker w. The pool dials the
 * nodes in the background. Steps go on without nodes that are not connected.
 */
public final class RemotePool implements WorkerPool, RestoringPool {
  private final Codec codec;
  private final UpdateSpec update;
  private final int resync;
  private final BooleanSupplier stopAsked;
  private final Optional<Duration> longestWait;
  private final PoolDatagrams datagrams;
  private final RemoteWorkers workers;
  private final Steps steps;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("nodes-%d"));
  private final ImmutableList<NodeLink> links;
  private final WorkerStates memories;
  private final ServerClock clock = new ServerClock(Ticker.systemTicker());
  private final Readiness readiness;
  private boolean skipsDeclined;
  private Optional<OwnerWaits> owners = Optional.empty();

  /**
   * Dials all nodes in the background.
   *
   * @param nodes at least one; those that would host no worker are not dialled
   * @param timeout when a step stops waiting
   * @param needed number of proposals that the rule needs, including those that an adversary forges
   * @param resync interval, in steps, at which nodes that keep the parameters get them in full; 0
   *     for never
   * @param udp which workers send proposals as datagrams, and how; empty for none
   * @param stopAsked whether the run is to stop; then no step waits for nodes to reconnect
   * @param longestWait how long to wait for enough nodes before the run fails; empty for no limit
   * @param window if present, steps take what has arrived, whenever it was asked for
   * @throws UserException if no UDP socket can be opened
   */
  public RemotePool(
      ImmutableList<Route> nodes,
      RunSetup run,
      StepTimeout timeout,
      int needed,
      int resync,
      Optional<UdpOptions> udp,
      BooleanSupplier stopAsked,
      Optional<Duration> longestWait,
      Optional<ArrivalWindow> window) {
    this(
        nodes,
        run,
        RunUpdates.of(run),
        timeout,
        needed,
        resync,
        udp,
        stopAsked,
        longestWait,
        window,
        OneDnn.byDefault(),
        false,
        0,
        DataOffer.none());
  }

  /**
   * The same with any stages in the workers' updates, and any kernels on the nodes.
   *
   * @param probe whether each node tells its {@link #probeHash} when it connects
   * @param udpPort for datagrams; 0 for a free one
   * @param data the files that nodes may get
   */
  public RemotePool(
      ImmutableList<Route> nodes,
      RunSetup run,
      UpdateSpec update,
      StepTimeout timeout,
      int needed,
      int resync,
      Optional<UdpOptions> udp,
      BooleanSupplier stopAsked,
      Optional<Duration> longestWait,
      Optional<ArrivalWindow> window,
      OneDnn oneDnn,
      boolean probe,
      int udpPort,
      DataOffer data) {
    this.longestWait = longestWait;
    this.codec = run.codec().codec();
    this.update = update;
    this.resync = resync;
    this.stopAsked = stopAsked;
    // This may throw, so it comes first, when nothing is open yet.
    this.datagrams = new PoolDatagrams(udp, udpPort, codec);
    PendingAnswers board = new PendingAnswers(window.isPresent());
    ByteString session = OpenMessage.newSession();
    this.workers =
        new RemoteWorkers(
            nodes,
            run,
            update,
            hosted -> OpenMessage.of(run, update, session, hosted, oneDnn, data).probing(probe),
            datagrams,
            board,
            timer);
    this.links = workers.links();
    this.memories = new WorkerStates(run, update, links, stopAsked);
    int least = Math.max(1, needed - run.workers().silent().size());
    this.readiness = new Readiness(links, Math.min(least, workers.receptions().size()), board);
    this.steps =
        window.isPresent()
            ? new AsynchronousSteps(workers, readiness, window.get(), stopAsked, longestWait)
            : new SynchronousSteps(
                workers, readiness, timeout, needed, stopAsked, longestWait, clock);
    clock.watch(timer);
    links.forEach(NodeLink::dial);
  }

  /** Returns the clock by which workers are late. */
  public ServerClock clock() {
    return clock;
  }

  /** Has a step end without enough proposals once sites have declined it several times. */
  public void skipDeclinedSteps() {
    skipsDeclined = true;
  }

  /**
   * Says that each worker has data that no other has, so that the timeout is likely to be long. A
   * worker that overruns it is then not awaited again until it answers in time, even if it connects
   * anew.
   *
   * @param paceListener is told after each synchronous step who sets the pace, if anybody does
   */
  public void awaitAsOwners(Consumer<Optional<String>> paceListener) {
    owners = Optional.of(new OwnerWaits(links, paceListener));
    steps.accountTo(owners.get());
  }

  /** Treats a worker as if it had overrun the timeout; see {@link #awaitAsOwners}. Any thread. */
  public void suspend(int worker) {
    workers.reception(worker).ifPresent(ProposalReceiver::suspend);
  }

  /** Shortens the time for which a checkpoint waits for a state that does not move. */
  public void limitStatePause(Duration limit) {
    memories.limitPause(limit);
  }

  /** Changes the number of running averages in a proposal, while no site is connected. */
  public void expectAverages(int size) {
    workers.receptions().forEach(one -> one.expectAverages(size));
    links.forEach(link -> link.expectAverages(size));
  }

  @Override
  public void awaitReady(Duration patience) {
    readiness.await(patience, longestWait, stopAsked);
  }

  @Override
  public String place(int worker) {
    return links.stream()
        .filter(link -> link.receptions().containsKey(worker))
        .map(link -> link.node().toString())
        .findFirst()
        .orElse("nowhere");
  }

  @Override
  public OptionalLong probeHash(int worker) {
    return links.stream()
        .filter(link -> link.receptions().containsKey(worker))
        .flatMapToLong(link -> link.probeHash().stream())
        .findFirst();
  }

  @Override
  public ImmutableSet<String> kernelFallbacks() {
    return links.stream()
        .filter(NodeLink::hasFallenBack)
        .map(link -> link.node().toString())
        .collect(ImmutableSet.toImmutableSet());
  }

  @Override
  public StepResults step(StepRequest request) {
    boolean whole = resync > 0 && request.step() % resync == 0;
    ParameterUpdate announcement = new ParameterUpdate(request, codec, whole);
    try {
      return steps.step(request, announcement, skipsDeclined);
    } finally {
      links.forEach(NodeLink::over);
    }
  }

  @Override
  public long staleness(int worker) {
    return steps.staleness(worker);
  }

  /** Whether a worker's proposal for the current step has arrived. Any thread. */
  public boolean hasProposed(int worker) {
    return workers.reception(worker).filter(ProposalReceiver::hasProposed).isPresent();
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return datagrams.addTo(workers.tallies().counts());
  }

  @Override
  public TrafficCounts traffic() {
    return links.stream()
        .map(NodeLink::traffic)
        .reduce(new TrafficCounts(0, datagrams.bytes(), 0), TrafficCounts::plus);
  }

  @Override
  public Optional<WaitTimes> waitTimes() {
    return Optional.of(workers.waits().sum());
  }

  @Override
  public Map<String, float[]> state() {
    workers.trimRows();
    return memories.collect();
  }

  @Override
  public void restore(Map<String, float[]> state) {
    memories.restore(state);
  }

  /** Also drops its proposal, if one waits for an asynchronous step. */
  @Override
  public void forget(int worker) {
    workers.reception(worker).flatMap(ProposalReceiver::takeArrived).ifPresent(workers::drop);
    workers.reception(worker).ifPresent(one -> one.backup().restore(Map.of()));
    owners.ifPresent(waits -> waits.forget(worker));
  }

  @Override
  public void declareAttacks(int worker, List<Class<?>> attacks, long keptVectors) {
    StateKind kind = StateKind.of(update, codec, attacks);
    workers.reception(worker).ifPresent(one -> one.backup().attacks(kind));
    memories.declareAttacks(worker, attacks, keptVectors);
  }

  @Override
  public void declareByzantine(int count) {
    memories.declareByzantine(count);
  }

  @Override
  public void expectLastState() {
    memories.expectLast();
  }

  @Override
  public Set<Integer> takeResets() {
    return workers.withBackup(WorkerBackup::takeReset);
  }

  @Override
  public Set<Integer> outdatedWorkers() {
    return workers.withBackup(WorkerBackup::isOutdated);
  }

  @Override
  public void close() {
    links.forEach(NodeLink::hangUp);
    links.forEach(NodeLink::close);
    timer.shutdownNow();
    datagrams.close();
  }
}
