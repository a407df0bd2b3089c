package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import com.google.common.collect.TreeMultimap;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WaitTimes;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.config.Arrivals;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.VirtualWorkers;
import dev.garrison.runner.config.Windows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Workers of an asynchronous server in this process. Each computes at the parameters that it had
 * got when it began, which the server may have left behind since. One thread.
 */
final class StaleWorkers implements TypedStateful, WorkerPool {
  private static final String CLOCK = "clock";
  private static final String SENT = "sent";

  private final WorkerPool workers;
  private final Arrivals arrivals;
  private final Windows windows;

  /** Parameters at which somebody computes, by step. */
  private final TreeMap<Long, Parameters> sent = new TreeMap<>();

  private final long[] dropped;
  private final long[] staleness;
  private long steps;
  private long time;

  private StaleWorkers(WorkerPool workers, RunConfig config) {
    this.workers = workers;
    this.arrivals = config.arrivals().orElseThrow().beforeTheRule(config);
    this.windows = new Windows(config);
    this.dropped = new long[windows.workers()];
    this.staleness = new long[windows.workers()];
  }

  /** A pool in virtual time, if a run needs that; it closes the one given. */
  static WorkerPool around(WorkerPool workers, RunConfig config) {
    return config.arrivals().isPresent() && config.cluster().isEmpty() && config.sites().isEmpty()
        ? new StaleWorkers(workers, config)
        : workers;
  }

  @Override
  public StepResults step(StepRequest request) {
    long step = request.step();
    keep(step, request.parameters().retain());
    List<StepResults> parts = new ArrayList<>();
    Windows.Window window;
    try {
      window = windows.make(step, answering(request, parts));
    } catch (RuntimeException | Error e) {
      parts.forEach(StepResults::close);
      throw e;
    }
    for (Long version : ImmutableList.copyOf(sent.keySet())) {
      if (version != step && !window.needed().contains(version)) {
        sent.remove(version).close();
      }
    }
    steps = step + 1;
    time = window.time();
    return StepResults.join(parts);
  }

  private VirtualWorkers answering(StepRequest request, List<StepResults> parts) {
    return new VirtualWorkers() {
      @Override
      public Set<Integer> ask(Map<Integer, Long> versions) {
        List<WorkerCounts> before = workers.counts();
        Multimaps.invertFrom(Multimaps.forMap(versions), TreeMultimap.<Long, Integer>create())
            .asMap()
            .forEach(
                (version, some) -> parts.add(compute(request, version, ImmutableSet.copyOf(some))));
        // By the counts, since a worker whose row is forged later has no answer either
        List<WorkerCounts> now = workers.counts();
        return Sets.filter(
            versions.keySet(), id -> now.get(id).missing() > before.get(id).missing());
      }

      @Override
      public void dropped(int worker) {
        dropped[worker]++;
      }
    };
  }

  @Override
  public long staleness(int worker) {
    return staleness[worker];
  }

  private void keep(long step, Parameters parameters) {
    Parameters before = sent.put(step, parameters);
    if (before != null) {
      before.close();
    }
  }

  private StepResults compute(StepRequest request, long version, ImmutableSet<Integer> some) {
    StepResults results =
        workers.step(
            new StepRequest(
                request.step(),
                Optional.of(some),
                // Not there after a change of the configuration
                sent.getOrDefault(version, request.parameters()),
                Optional.empty(),
                request.work()));
    some.forEach(worker -> staleness[worker] = request.step() - version);
    double weight = arrivals.weight(request.step() - version);
    if (weight != 1) {
      for (WorkerResult answer : results.answers()) {
        float[] row = answer.row();
        Vectors.scale((float) weight, row, row, 0, row.length);
      }
    }
    return results;
  }

  /** How long the steps so far took in virtual time, in a line. */
  String time() {
    return steps == 0
        ? ""
        : ("virtual time: %d units for %d steps, one being a gradient of the fastest worker; to wait"
                + " for all takes %d a step\n")
            .formatted(time, steps, arrivals.paces().slowest());
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return Streams.mapWithIndex(
            workers.counts().stream(),
            (its, id) -> its.plus(new WorkerCounts(0, dropped[(int) id], 0, 0)))
        .collect(ImmutableList.toImmutableList());
  }

  @Override
  public TrafficCounts traffic() {
    return workers.traffic();
  }

  @Override
  public Optional<WaitTimes> waitTimes() {
    return workers.waitTimes();
  }

  @Override
  public State save() {
    State all = State.of(workers).putValue(CLOCK, windows.state());
    sent.forEach((step, parameters) -> all.putVector(SENT + "/" + step, parameters.toArray()));
    return all;
  }

  @Override
  public void load(State state) {
    state
        .under(SENT)
        .vectors()
        .forEach((step, values) -> keep(Long.parseLong(step), Parameters.copyOf(values)));
    state.loadInto(workers);
    // Without it, the clock is counted out from step 0
    state.find(CLOCK, Windows.Clock.class).ifPresent(windows::restore);
  }

  @Override
  public void close() {
    sent.values().forEach(Parameters::close);
    workers.close();
  }
}
