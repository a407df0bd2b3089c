package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Ledger;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.WaitTimes;
import dev.garrison.cluster.WorkerCounts;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.pools.RestoringPool;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Parameters;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.runner.config.Arrivals;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.optimizers.Snapshot;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.records.RecordedStep;
import dev.garrison.runner.schedules.StepsPerEpoch;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.Attendance;
import dev.garrison.runner.trainers.StepListener;
import dev.garrison.runner.trainers.StepPhase;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.MeasuringTrainer;
import dev.garrison.runner.transport.Evaluator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A server that updates its model with the aggregate of what workers send. One thread. */
abstract class ServerTrainer implements Trainer, MeasuringTrainer {
  /** Least time between two fetches of the state of workers on other machines: it costs them. */
  private static final Duration FETCHED_EVERY = Duration.ofSeconds(30);

  /** The same for a device, whose state is n vectors that would have to be copied. */
  private static final Duration ONLY_FOR_CHECKPOINTS = Duration.ofDays(10_000);

  private final TrainerParts run;
  private final ServerComponents parts;
  private final ServerState state;
  private final Optional<Unfreezing> unfreezing;
  private final RowDistances distances;
  private final Senders senders;
  private final ClampingWarnings clamping;
  private final Optional<BufferAccount> buffers;
  private final RecentLosses losses = new RecentLosses();
  private final boolean keepsLosses;
  private ParameterServer server;
  private Step current;
  private long lastStep = Long.MAX_VALUE;

  /** The statistics of its proposals; empty until they are asked for. */
  private List<ProposalStats> measured = List.of();

  /**
   * Builds the rule, the workers and the server.
   *
   * @throws UserException if the configuration is invalid
   */
  ServerTrainer(TrainerParts run) {
    this.run = run;
    this.parts = new ServerComponents(run);
    this.state = new ServerState(parts);
    this.unfreezing = Unfreezing.of(run, parts, state);
    this.buffers =
        run.config().arrivals().isPresent()
            ? Optional.of(new BufferAccount(parts.pool))
            : Optional.empty();
    buffers.ifPresent(account -> state.add("buffers", account));
    this.senders = new Senders(run.copies().workers(), run.copies().rowsPerWorker());
    this.clamping = new ClampingWarnings(run, parts);
    this.keepsLosses = run.config().hasRemoteOwners() && run.config().cluster().isPresent();
    this.distances = new RowDistances(parts.settings.attacked());
  }

  @Override
  public void initialize(float[] parameters) {
    if (server != null) {
      server.close();
    }
    parts.graph.initialize(parameters);
    server = server(0);
  }

  @Override
  public void initializeTrained(float[] parameters, float[] averages) {
    unfreezing.ifPresent(some -> some.restore(0, averages.length));
    parts.state.orElseThrow().startFrom(averages);
    initialize(parameters);
  }

  @Override
  public void restore(Checkpoint checkpoint, boolean withChanges) {
    Parameters averages = checkpoint.under(Checkpoint.MODEL_STATE).get(Checkpoint.AVERAGES);
    if (averages != null) {
      unfreezing.ifPresent(some -> some.restore(checkpoint.step(), averages.dimension()));
    }
    state.restore(checkpoint, withChanges);
    server = server(checkpoint.step());
  }

  private ParameterServer server(long step) {
    RunConfig config = run.sending();
    Optional<Arrivals> damping =
        config.arrivals().filter(some -> !some.equals(some.beforeTheRule(config)));
    return new ParameterServer(
            parts.pool,
            new RoundPlan(
                parts.participation,
                parts.rounds.localSteps(),
                parts.plan.localRate(),
                parts.rounds.localMomentum()),
            parts.audit,
            () ->
                damping
                    .<Aggregator>map(
                        some -> new DampedRule(parts.inUse.pipeline(), some, parts.pool))
                    .orElseGet(parts.inUse::pipeline),
            parts.adversary,
            parts.serverGradient,
            new ServerModel(
                parts.plan.optimizer(), parts.plan.learningRate(), parts.graph, parts.state),
            parts.space,
            parts.codec.codec(),
            parts.sparse,
            HonestLoss.of(config),
            step,
            run.stop(),
            config.behaviour().longestWait())
        .notingTo(run.notes().ofPlugins());
  }

  @Override
  public Optional<WaitTimes> waitTimes() {
    return parts.pool.waitTimes();
  }

  @Override
  public Set<String> kernelFallbacks() {
    return parts.pool.kernelFallbacks();
  }

  @Override
  public void awaitReady(Duration patience) {
    try {
      parts.pool.awaitReady(patience);
    } catch (UserException e) {
      throw e.inOption(HostFlags.SERVER.name());
    }
  }

  @Override
  public boolean advance(StepListener listener) {
    parts.comparedCopies.ifPresent(roundings -> roundings.unusual(Set.of()));
    parts.view.beginStep(server.step());
    return server.advance(
        (made, step) -> {
          StepReport report = buffers.map(some -> some.note(made, step.answers())).orElse(made);
          parts.resets.noteStep(report.step(), step.answers());
          parts.idle.noteStep(report.step() - 1, step.honest());
          Attendance who = report.attendance();
          ledger()
              .ifPresent(ledger ->
                  ledger.note(
                      Set.copyOf(who.excluded()),
                      Sets.union(Set.copyOf(who.late()), Set.copyOf(who.missing())),
                      Set.copyOf(who.malformed())));
          if (!report.skipped()) {
            clamping.check(step.proposals());
          }
          if (keepsLosses) {
            losses.add(step.honest());
          }
          current = step;
          measured = List.of();
          return listener.accept(
              senders.ofWorkers(report),
              () -> report.skipped() ? Map.of() : distances.of(step, measured));
        },
        round -> unfreezing.flatMap(some -> some.consider(step(), round)));
  }

  @Override
  public StepPhase phase() {
    return server.phase();
  }

  @Override
  public long step() {
    return server.step();
  }

  @Override
  public Parameters parameters() {
    return server.parameters();
  }

  @Override
  public Snapshot snapshot() {
    return state.snapshot();
  }

  @Override
  public void endsAt(long step) {
    lastStep = step > 0 ? step : Long.MAX_VALUE;
  }

  @Override
  public Map<String, float[]> state() {
    if (step() >= lastStep) {
      parts.remote.ifPresent(RestoringPool::expectLastState);
    }
    return state.beside().toArrays();
  }

  @Override
  public RowSpace space() {
    return parts.space;
  }

  @Override
  public Duration stateEvery() {
    if (!parts.space.isHeap()) {
      return ONLY_FOR_CHECKPOINTS;
    }
    return parts.pool.isRemote() ? FETCHED_EVERY : Duration.ZERO;
  }

  @Override
  public Assignments assignments() {
    return parts.plan.assignments();
  }

  @Override
  public long stepsPerEpoch() {
    return parts.plan.steps();
  }

  @Override
  public StepsPerEpoch epoch() {
    return parts.plan;
  }

  @Override
  public ImmutableList<WorkerCounts> counts() {
    return senders.ofWorkers(buffers.map(BufferAccount::counts).orElseGet(parts.pool::counts));
  }

  @Override
  public Evaluator evaluator(Evaluator here) {
    return parts.evaluator(here);
  }

  @Override
  public String note() {
    return parts.pool instanceof StaleWorkers workers ? workers.time() : "";
  }

  @Override
  public List<String> attackRemarks() {
    return parts.plan.attackRemarks(parts.adversary, ledger(), id -> step());
  }

  @Override
  public Optional<String> silenceRisk() {
    return SilenceRisk.describe(run, parts.defence);
  }

  @Override
  public Optional<String> idleWorkers() {
    return parts.idle.warning();
  }

  @Override
  public ImmutableList<String> warnings() {
    return ServerWarnings.of(run.registry(), run.config(), parts);
  }

  @Override
  public void close() {
    if (server != null) {
      server.close();
    }
    parts.close();
  }

  @Override
  public Optional<Ledger> ledger() {
    return parts.inUse.ledger();
  }

  @Override
  public boolean tracesExclusions() {
    return !(parts.inUse.pipeline() instanceof Pipeline all)
        || all.keepsRowsApart(current.answers().size());
  }

  @Override
  public Optional<RecordedStep> proposals() {
    Set<Integer> honest =
        current.honest().stream()
            .map(WorkerResult::worker)
            .filter(id -> !parts.attacksLocally(id))
            .collect(Collectors.toSet());
    if (current.answers().isEmpty()) {
      return Optional.empty();
    }
    Proposals rows = current.proposals();
    return Optional.of(new RecordedStep(rows, honest, run.ranges().of(rows.dimension())));
  }

  @Override
  public List<ProposalStats> measure(StepReport report) {
    if (current.answers().isEmpty()) {
      return List.of();
    }
    Proposals rows = current.proposals();
    measured =
        ProposalMeter.measure(
            rows,
            current.aggregate(),
            !report.skipped(),
            report.skipped()
                ? i -> Double.NaN
                : ProposalMeter.influence(rows, parts.inUse.pipeline(), parts.weightsInUse()),
            senders.workers());
    return measured;
  }

  @Override
  public Map<Integer, Double> recentLosses() {
    return losses.means();
  }

  @Override
  public Set<Integer> takeVacatedSeats() {
    return parts.takeVacatedSeats();
  }
}
