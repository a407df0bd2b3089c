package dev.garrison.cluster.node;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.SharedSetup;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.process.Daemons;
import dev.garrison.experiments.CodeIdentity;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.CacheFolder;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** What all connections of a node share: experiments, threads and the list of runs. Any thread. */
public final class NodeHost implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final Duration END_WITHIN = Duration.ofSeconds(10);

  private final PluginRegistry registry;
  private final ImmutableMap<String, String> plugins;
  private final Limits limits;
  private final Custody custody;
  private final Optional<Path> cache;
  private final ExperimentCache workshops;
  private final ExecutorService helpers = Executors.newCachedThreadPool(Daemons.named("node-%d"));
  private final ScheduledExecutorService timer;
  private final Map<NodeStream, OpenedRun> runs = new HashMap<>();
  private final Set<NodeRun> sessions = new HashSet<>();
  private boolean closed;

  /**
   * @param registry of this installation
   */
  public NodeHost(PluginRegistry registry, Limits limits) {
    this(registry, limits, CacheFolder.ofThisMachine().resolve("received"));
  }

  /** The same with the folder for the files that servers send. */
  NodeHost(PluginRegistry registry, Limits limits, Path cache) {
    this(
        registry,
        limits,
        new ExperimentCache(registry.foundOnly()),
        Custody.SIMULATED,
        Optional.of(cache));
  }

  /** A host for a site, which computes on one experiment and may keep secrets from the server. */
  public NodeHost(PluginRegistry registry, Experiment only, Custody custody) {
    this(registry, Limits.DEFAULT, new ExperimentCache(only), custody, Optional.empty());
  }

  private NodeHost(
      PluginRegistry registry,
      Limits limits,
      ExperimentCache workshops,
      Custody custody,
      Optional<Path> cache) {
    this.cache = cache;
    this.custody = custody;
    this.registry = registry.foundOnly();
    this.plugins = SharedSetup.plugins(registry);
    this.limits = limits;
    this.workshops = workshops;
    ScheduledThreadPoolExecutor one =
        new ScheduledThreadPoolExecutor(1, Daemons.named("node-timer-%d"));
    one.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    this.timer = one;
  }

  /** Serves a call of the parameter server, whatever carries it. */
  public ServerCall.Listener<Frame<ToNode>> accept(
      ServerCall<Frame<ToNode>, Frame<ToServer>> call) {
    NodeStream stream = new NodeStream(call, this);
    stream.start();
    return stream;
  }

  boolean hasRuns() {
    synchronized (runs) {
      return !runs.isEmpty();
    }
  }

  NodeFiles newFiles() {
    return new NodeFiles(registry, cache);
  }

  Limits limits() {
    return limits;
  }

  /** Runs a task that may take long, in the background. */
  void execute(Runnable work) {
    helpers.execute(work);
  }

  /** Runs a short task after a delay. */
  void later(Runnable work, Duration delay) {
    timer.schedule(work, delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Builds the workers of a run, which may take long. Released by {@link #end}.
   *
   * @throws UserException if this node cannot take part in the run
   */
  NodeRun session(OpenedRun run, Outbox<ToServer> outbox, InetAddress server) {
    Consumer<Class<?>> check = type -> checkPlugin(type, run.setup().plugins());
    NodeRun session = new NodeRun(run, registry, check, custody, workshops, outbox, timer, server);
    synchronized (sessions) {
      sessions.add(session);
    }
    return session;
  }

  /** Refuses a plugin that a run builds here, if the server has other code for it. */
  private void checkPlugin(Class<?> type, Map<String, String> server) {
    Map<String, String> here = Maps.filterKeys(plugins, registry.hashNames(type)::contains);
    List<String> changed = CodeIdentity.differences(here, server);
    if (!changed.isEmpty()) {
      throw new UserException(
          changed.get(0)
              + " is not the one that the parameter server has; deploy again, and give both the same --plugins");
    }
  }

  /** Ends a run on this node, in the background; running gradient computations are finished. */
  void end(NodeRun session) {
    synchronized (sessions) {
      // After close(), which ends all runs itself, there is nothing to do.
      if (!closed) {
        helpers.execute(() -> close(session));
      }
    }
  }

  private void close(NodeRun session) {
    synchronized (sessions) {
      if (!sessions.remove(session)) {
        return;
      }
    }
    session.close();
  }

  /**
   * Admits a run. An earlier connection of the same run, which may still seem alive here, is ended.
   *
   * @throws UserException if there is a newer connection of the same run, or there are too many
   *     runs
   */
  void admit(NodeStream stream, OpenedRun run) {
    List<NodeStream> replaced = new ArrayList<>();
    synchronized (runs) {
      for (Map.Entry<NodeStream, OpenedRun> entry : runs.entrySet()) {
        if (entry.getValue().session().equals(run.session())) {
          if (entry.getValue().generation() >= run.generation()) {
            throw new UserException(
                "generation %d of this run is over".formatted(run.generation()));
          }
          replaced.add(entry.getKey());
        }
      }
      if (runs.size() - replaced.size() >= limits.sessions()) {
        throw new UserException("busy with %d other runs".formatted(runs.size()));
      }
      replaced.forEach(runs::remove);
      runs.put(stream, run);
    }
    replaced.forEach(old -> old.end(Status.ABORTED.withDescription("connected anew")));
  }

  /** Removes a connection that has ended. */
  void gone(NodeStream stream) {
    synchronized (runs) {
      runs.remove(stream);
    }
  }

  /** This machine in one line. */
  static String describe() {
    return "%s %s, %d processors, Java %s"
        .formatted(
            System.getProperty("os.name"),
            System.getProperty("os.arch"),
            Runtime.getRuntime().availableProcessors(),
            System.getProperty("java.version"));
  }

  /** Ends the remaining runs; the connections must have ended before. */
  @Override
  public void close() {
    List<NodeRun> left;
    synchronized (sessions) {
      closed = true;
      left = List.copyOf(sessions);
    }
    left.forEach(this::close);
    timer.shutdown();
    helpers.shutdown();
    if (!Uninterruptibles.awaitTerminationUninterruptibly(helpers, END_WITHIN)) {
      LOG.warn("a run does not end; leaving it to the end of the process");
    }
    workshops.close();
  }
}
