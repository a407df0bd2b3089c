package dev.garrison.cluster.tensorflow;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.InProcessPool;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.StepTimeout;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.state.ForwardingStateful;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Workers on stock TensorFlow servers. Steps go on without a server that has failed. If too few
 * proposals are left, the step waits for servers to come back.
 */
public final class TensorFlowPool implements WorkerPool, ForwardingStateful {
  private static final Duration GLANCE = Duration.ofMillis(200);

  /**
   * How long the pool waits, and for what.
   *
   * @param step when a step stops waiting for single workers
   * @param operation when TensorFlow gives a gradient up
   * @param needed proposals that the rule needs, forged ones included
   * @param longest wait for enough servers before the run fails; empty for no limit
   * @param stopAsked ends every wait for servers
   */
  public record Patience(
      StepTimeout step,
      Duration operation,
      int needed,
      Optional<Duration> longest,
      BooleanSupplier stopAsked) {}

  private final ServerSessions sessions;
  private final WorkerPool workers;
  private final WorkerSettings settings;
  private final Patience patience;

  /**
   * Looks for the servers in the background.
   *
   * @param servers at least one
   * @param replica closed by the caller, after this pool
   */
  public TensorFlowPool(
      ImmutableList<NodeAddress> servers,
      PluginRegistry registry,
      Experiment experiment,
      Replica replica,
      WorkerSettings settings,
      Codec codec,
      Patience patience) {
    this.settings = settings;
    this.patience = patience;
    this.sessions = new ServerSessions(servers, replica, experiment, codec, patience.operation());
    this.workers =
        new InProcessPool(
            registry,
            experiment,
            replica,
            settings,
            codec,
            settings.count(),
            patience.step(),
            sessions::start);
  }

  private IntStream computing() {
    return IntStream.range(0, settings.count()).filter(id -> !settings.silent().contains(id));
  }

  @Override
  public void awaitReady(Duration most) {
    Waiting waiting = Waiting.forCluster(patience.longest());
    long start = System.nanoTime();
    while (!computing().allMatch(sessions::isListening) && !patience.stopAsked().getAsBoolean()) {
      boolean enough =
          computing().filter(sessions::isListening).count()
              >= Math.max(1, patience.needed() - settings.silent().size());
      if (enough && System.nanoTime() - start > most.toNanos()) {
        return;
      }
      pause(waiting, computing().filter(id -> !sessions.isListening(id)).boxed().toList());
    }
  }

  @Override
  public StepResults step(StepRequest request) {
    long least =
        request.work().isAudit()
            ? 0
            : Math.max(
                1,
                patience.needed() - settings.silent().stream().filter(request::includes).count());
    StepResults results = workers.step(request);
    Set<Integer> owing =
        computing()
            .filter(request::includes)
            .filter(sessions::isUnanswered)
            .boxed()
            .collect(Collectors.toSet());
    Waiting waiting = new Waiting(patience.longest());
    while (results.answers().size() < least && !owing.isEmpty()) {
      if (patience.stopAsked().getAsBoolean()) {
        results.close();
        return StepResults.join(List.of());
      }
      pause(waiting, owing);
      ImmutableSet<Integer> again = ImmutableSet.copyOf(Sets.filter(owing, sessions::isListening));
      if (!again.isEmpty()) {
        StepResults more =
            workers.step(
                new StepRequest(
                    request.step(),
                    Optional.of(again),
                    request.parameters(),
                    request.change(),
                    request.work()));
        owing.removeIf(id -> again.contains(id) && !sessions.isUnanswered(id));
        results = more.answers().isEmpty() ? results : StepResults.join(List.of(results, more));
      }
    }
    return results;
  }

  private void pause(Waiting waiting, Collection<Integer> missing) {
    waiting.look(() ->
        "waiting for TensorFlow servers: "
            + missing.stream().map(this::place).distinct().collect(Collectors.joining(", ")));
    Uninterruptibles.sleepUninterruptibly(GLANCE);
  }

  @Override
  public String place(int worker) {
    return sessions.server(worker).toString();
  }

  @Override
  public OptionalLong probeHash(int worker) {
    return sessions.probeHash(worker);
  }

  /** Collecting the workers' state waits for gradients that are late. */
  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return workers.counts();
  }

  @Override
  public TrafficCounts traffic() {
    return sessions.traffic();
  }

  @Override
  public Object memory() {
    return workers;
  }

  @Override
  public void close() {
    workers.close();
  }
}
