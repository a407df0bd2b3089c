package dev.garrison.cluster.tensorflow;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.ComputeSlot;
import dev.garrison.cluster.Computing;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.LogicalWorker;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.TrafficMeter;
import dev.garrison.cluster.WorkerOutcome;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.slurm.SlurmJob;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.process.Daemons;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.RemoteSession;
import dev.garrison.experiments.Replica;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A session for each worker on its TensorFlow server: of m servers, number w mod m computes for
 * worker w. A worker whose server fails sends nothing, and gets a new session once the server
 * listens again.
 */
final class ServerSessions implements Computing {
  private static final Logger LOG = LogManager.getLogger();
  private static final int PROBE_MILLIS = 500;
  private static final WorkerOutcome NOTHING =
      new WorkerOutcome(Float.NaN, new float[0], false, Duration.ZERO, Optional.empty());

  private record Open(RemoteSession session, ComputeSlot slot) {
    void close() {
      slot.close();
      session.close();
    }
  }

  private final ImmutableList<NodeAddress> servers;
  private final Replica replica;
  private final Experiment experiment;
  private final Codec codec;
  private final Duration timeout;
  private final Map<Integer, Open> sessions = new ConcurrentHashMap<>();
  private final Set<NodeAddress> listening = ConcurrentHashMap.newKeySet();
  private final Set<NodeAddress> lost = ConcurrentHashMap.newKeySet();
  private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();
  private final Map<NodeAddress, OptionalLong> hashes = new ConcurrentHashMap<>();
  private final TrafficMeter traffic = new TrafficMeter();
  private final ScheduledExecutorService background;

  ServerSessions(
      ImmutableList<NodeAddress> servers,
      Replica replica,
      Experiment experiment,
      Codec codec,
      Duration timeout) {
    this.servers = servers;
    this.replica = replica;
    this.experiment = experiment;
    this.codec = codec;
    this.timeout = timeout;
    this.background =
        Executors.newScheduledThreadPool(servers.size(), Daemons.named("tensorflow-%d"));
  }

  /** Begins to look for the servers. */
  ServerSessions start() {
    servers.forEach(server ->
        background.scheduleWithFixedDelay(
            () -> probe(server), 0, PROBE_MILLIS, TimeUnit.MILLISECONDS));
    return this;
  }

  /** A session would try a dead server for a long time, and hold up its worker. */
  private void probe(NodeAddress server) {
    if (listening.contains(server)) {
      return;
    }
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(
              SlurmJob.current().address(server.address().getHost()), server.address().getPort()),
          PROBE_MILLIS);
      listening.add(server);
    } catch (IOException e) {
      LOG.debug("{}: not reached", server, e);
    }
  }

  NodeAddress server(int worker) {
    return servers.get(worker % servers.size());
  }

  boolean isListening(int worker) {
    return listening.contains(server(worker));
  }

  /** Whether the worker's server has failed at its latest gradient, or still computes it. */
  boolean isUnanswered(int worker) {
    return unanswered.contains(worker);
  }

  /** Bytes of the tensors that were fed and fetched. */
  TrafficCounts traffic() {
    return traffic.counts();
  }

  @Override
  public WorkerOutcome compute(
      LogicalWorker worker, long step, LocalWork work, Parameters parameters, Payload row) {
    NodeAddress server = server(worker.id());
    unanswered.add(worker.id());
    if (!listening.contains(server)) {
      return NOTHING;
    }
    try {
      ComputeSlot slot = sessions.computeIfAbsent(worker.id(), id -> open(server)).slot();
      WorkerOutcome outcome = slot.compute(worker, step, work, parameters, codec, row);
      long bytes = (long) Float.BYTES * Math.max(1, work.steps());
      traffic.sent().add(bytes * ((long) replica.dimension() + slot.batch().inputs().length));
      traffic.received().add(bytes * replica.dimension());
      unanswered.remove(worker.id());
      if (lost.remove(server)) {
        LOG.info("{}: back", server);
        hashes.remove(server);
      }
      return outcome;
    } catch (UserException e) {
      throw e;
    } catch (RuntimeException e) {
      // Also tensors of a wrong type or shape
      listening.remove(server);
      if (lost.add(server)) {
        LOG.warn("{}: lost: {}; dialling it again", server, PeerText.clean(Reason.of(e)));
      }
      Optional.ofNullable(sessions.remove(worker.id())).ifPresent(Open::close);
      return NOTHING;
    }
  }

  /** Computed when it is first asked for, and again after the server was lost. */
  OptionalLong probeHash(int worker) {
    return isListening(worker)
        ? hashes.computeIfAbsent(server(worker), this::hash)
        : hashes.getOrDefault(server(worker), OptionalLong.empty());
  }

  private OptionalLong hash(NodeAddress server) {
    try (RemoteSession session = session(server);
        GradientComputer lane = session.lane(experiment.batchSize())) {
      return OptionalLong.of(replica.probeHash(lane, experiment.batchSize()));
    } catch (RuntimeException e) {
      LOG.warn("{}: computes no probe gradient: {}", server, PeerText.clean(Reason.of(e)));
      return OptionalLong.empty();
    }
  }

  private RemoteSession session(NodeAddress server) {
    return replica.on(
        SlurmJob.current().address(server.address()),
        "/job:%s/task:%d".formatted(server.slot().job(), server.slot().index()),
        timeout);
  }

  private Open open(NodeAddress server) {
    RemoteSession session = session(server);
    return new Open(
        session,
        ComputeSlot.of(
            session.lane(experiment.batchSize()),
            replica.dimension(),
            experiment,
            codec,
            experiment.batchSize()));
  }

  @Override
  public boolean isOneMachine() {
    return false;
  }

  @Override
  public void close() {
    background.shutdownNow();
    sessions.values().parallelStream().forEach(Open::close);
  }
}
