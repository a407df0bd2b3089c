package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Disagreement;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.SignAggregator;
import dev.garrison.aggregators.SignRow;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.trainers.PhaseTimes;
import dev.garrison.runner.trainers.StepPhase;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.parts.Adversary;
import dev.garrison.runner.trainers.parts.ModelState;
import dev.garrison.runner.trainers.parts.ServerGradient;
import dev.garrison.runner.trainers.parts.StepBuffers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The parameter server: sends the parameters, collects proposals, lets the adversary forge its
 * rows, aggregates, and applies the result. Only the training loop calls it; the rule and the
 * attack run in that thread's fork-join pool.
 */
final class ParameterServer implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final long SAY_AGAIN = 100;

  /** How long the rule or the attack may work on a step even if the run is asked to stop. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private final WorkerPool pool;
  private final RoundPlan rounds;
  private final Optional<Audit> audit;
  private final Supplier<Aggregator> rule;
  private final Optional<Adversary> adversary;
  private final Optional<ServerGradient> ownGradient;
  private final ServerModel model;
  private final HonestLoss honestLoss;
  private final StopSignal stop;
  private final RollCall rollCall;
  private final StepBuffers buffers;
  private final Optional<SparseRows> sparse;
  private final SearchWatch watch;
  private final StepClock clock = new StepClock();
  private Optional<SignRow> voted = Optional.empty();
  private TrafficCounts traffic = TrafficCounts.NONE;
  private NoteSink notes = NoteSink.NONE;
  private long step;
  private long skipped;
  private long runsBefore;
  private StepPhase phase = StepPhase.BETWEEN_STEPS;

  /**
   * @param pool closed by the caller, after this
   * @param rounds what the workers do at each step
   * @param audit checks workers by others; empty for none
   * @param rule the pre-aggregators and the aggregation rule, as they are at each step
   * @param adversary forges the rows of the colluding workers; empty if there are none
   * @param ownGradient the server's own gradient, computed at every step for a rule that needs it
   * @param model closed with this
   * @param space holds the pool's proposals
   * @param codec encodes the proposals
   * @param sparse empty unless the codec sends only some coordinates
   * @param honestLoss computes the mean honest loss
   * @param step updates made before this run
   * @param stop asks the run to end: a cluster's pool, or a rule that searches, may then abandon a
   *     step
   * @param longestWait longest time that the rule, or the attack, may take at one step; empty for
   *     no limit
   */
  ParameterServer(
      WorkerPool pool,
      RoundPlan rounds,
      Optional<Audit> audit,
      Supplier<Aggregator> rule,
      Optional<Adversary> adversary,
      Optional<ServerGradient> ownGradient,
      ServerModel model,
      RowSpace space,
      Codec codec,
      Optional<SparseRows> sparse,
      HonestLoss honestLoss,
      long step,
      StopSignal stop,
      Optional<Duration> longestWait) {
    this.pool = pool;
    this.rounds = rounds;
    this.audit = audit;
    this.rule = rule;
    this.adversary = adversary;
    this.ownGradient = ownGradient;
    this.model = model;
    this.honestLoss = honestLoss;
    this.rollCall = new RollCall(pool.counts());
    this.buffers =
        StepBuffers.of(
            space, codec, sparse.map(SparseRows::length).orElse(model.parameters().dimension()));
    this.sparse = sparse;
    this.step = step;
    this.stop = stop;
    this.watch = new SearchWatch(stop, longestWait, GRACE);
  }

  /** Sends the numbers that the defence notes to a sink, and returns this. */
  ParameterServer notingTo(NoteSink sink) {
    notes = sink;
    return this;
  }

  /** Which state is whole. */
  StepPhase phase() {
    return model.isApplying() ? StepPhase.APPLYING : phase;
  }

  /** Updates made so far, skipped ones included. */
  long step() {
    return step;
  }

  /** The current parameters. A caller that keeps them must retain them. */
  Parameters parameters() {
    return model.parameters();
  }

  /** Receives each step while its rows exist. */
  interface StepUser {
    /**
     * Processes a step.
     *
     * @param step closed once this returns
     * @return whether another one follows
     */
    boolean accept(StepReport report, Step step);
  }

  /**
   * Makes one step, or none if it is abandoned because the run is ending. If {@code otherState}
   * gives the model other state, the workers are asked again.
   *
   * @return what {@code user} returns; false if no step was made
   */
  boolean advance(StepUser user, Function<StepResults, Optional<ModelState>> otherState) {
    Optional<Round> round = collect(otherState);
    if (round.isEmpty()) {
      return false;
    }
    try (Step now = attack(round.get())) {
      Defended defended = defend(now);
      float rate = apply(now, defended);
      return user.accept(report(round.get(), now, defended, rate), now);
    } catch (CancellationException e) {
      // The run is ending and abandons the step: the state from before it remains.
      return false;
    }
  }

  /**
   * The workers' answers at one step.
   *
   * @param drawn asks all of the step's participants
   * @param request was sent; it leaves out those whom an audit has excluded
   */
  private record Round(
      StepRequest drawn, StepRequest request, StepResults results, Audit.Outcome checked) {}

  /** What the defence found. A step with too few proposals is skipped, and has no aggregate. */
  private record Defended(boolean skipped, Set<Integer> excluded, List<Disagreement> outvoted) {}

  /** Asks the workers and audits their answers; empty if the run ends before any arrives. */
  private Optional<Round> collect(Function<StepResults, Optional<ModelState>> otherState) {
    clock.start();
    phase = StepPhase.COLLECTING;
    StepRequest drawn = rounds.request(step, model.parameters(), model.change());
    ownGradient.ifPresent(own -> own.computeAt(step, model.parameters(), drawn.work()));
    StepRequest request = withoutLeftOut(drawn);
    StepResults results = pool.step(request);
    if ((stop.isAsked() || (pool instanceof SeatedPool seats && seats.isSpent()))
        && results.answers().isEmpty()) {
      results.close();
      phase = StepPhase.BETWEEN_STEPS;
      return Optional.empty();
    }
    Optional<ModelState> other = otherState.apply(results);
    if (other.isPresent()) {
      results.close();
      model.replaceState(other.get());
      return collect(otherState);
    }
    Audit.Outcome checked = check(request, results);
    clock.end(StepClock.COLLECT);
    return Optional.of(new Round(drawn, request, results, checked));
  }

  /** Forges the adversary's rows. Closes the round if the attack is interrupted or fails. */
  private Step attack(Round round) {
    runsBefore = defenceRuns();
    try {
      UnpackedRows unpacked = new UnpackedRows(buffers.vectors());
      ImmutableList<WorkerResult> sent = round.checked().answers();
      ImmutableList<WorkerResult> answers =
          sparse.map(rows -> rows.received(step, sent)).orElse(sent);
      ImmutableList<WorkerResult> honest =
          adversary.map(all -> all.honest(step, answers)).orElse(answers);
      List<WorkerResult> forged =
          watch.during(step, () -> forged(round.request(), answers, honest, unpacked));
      sparse.ifPresent(rows -> forged.forEach(answer -> rows.restrict(step, answer.row())));
      clock.end(StepClock.ATTACK);
      return new Step(step, round.results(), honest, forged, buffers, unpacked);
    } catch (RuntimeException | Error e) {
      round.results().close();
      throw e;
    }
  }

  /** Runs the pre-aggregators and the rule. */
  private Defended defend(Step now) {
    Defended defended = watch.during(step, () -> aggregate(now));
    clock.end(StepClock.AGGREGATE);
    return defended;
  }

  /** Has the optimizer apply the aggregate, and returns the step's learning rate. */
  private float apply(Step now, Defended defended) {
    float rate = model.rate(step);
    if (defended.skipped()) {
      skipped++;
      model.skip();
    } else {
      Row update =
          sparse
              .map(rows -> Row.of(rows.whole(step, now.aggregate().values())))
              .orElse(now.aggregate());
      model.apply(step, update, voted, now.answers());
      adversary.ifPresent(all -> all.applied(update));
    }
    step++;
    phase = StepPhase.BETWEEN_STEPS;
    clock.end(StepClock.APPLY);
    return rate;
  }

  private StepReport report(Round round, Step now, Defended defended, float rate) {
    double norm = defended.skipped() ? Double.NaN : norm(now.aggregate());
    PhaseTimes times = clock.finish(adversary.isPresent());
    return new StepReport(
        step,
        honestLoss.of(now.honest()),
        rate,
        norm,
        now.answers().size(),
        rollCall.note(round.drawn(), now.answers(), defended.excluded(), pool.counts()),
        defended.skipped(),
        defenceRuns() - runsBefore,
        times,
        ImmutableList.copyOf(
            Iterables.concat(round.checked().disagreements(), defended.outvoted())),
        travelled());
  }

  private static double norm(Row row) {
    RowSpace space = row.space();
    return space.isHeap() ? RowNorms.of(row.values()) : Math.sqrt(space.squaredNorms(row)[0]);
  }

  private StepRequest withoutLeftOut(StepRequest all) {
    return audit
        .map(some -> all.without(some.excluded(), rounds.participation().workers()))
        .orElse(all);
  }

  /** Audits a round, if audits are on. Closes the round if this fails. */
  private Audit.Outcome check(StepRequest request, StepResults round) {
    try {
      return audit
          .map(some -> some.check(request, round.answers()))
          .orElseGet(() -> new Audit.Outcome(round.answers(), ImmutableList.of()));
    } catch (RuntimeException | Error e) {
      round.close();
      throw e;
    }
  }

  /** Traffic since the last step. */
  private TrafficCounts travelled() {
    TrafficCounts before = traffic;
    traffic = pool.traffic();
    return traffic.minus(before);
  }

  /** Number of times the attack has run the defence since the run began. */
  private long defenceRuns() {
    return adversary.map(Adversary::defenceRuns).orElse(0L);
  }

  private List<WorkerResult> forged(
      StepRequest request,
      ImmutableList<WorkerResult> computed,
      ImmutableList<WorkerResult> honest,
      UnpackedRows unpacked) {
    if (adversary.isEmpty() || honest.isEmpty()) {
      return ImmutableList.of();
    }
    return adversary
        .get()
        .forge(
            request,
            Step.proposals(step, honest, unpacked),
            Step.proposals(step, computed, unpacked),
            honest.get(0).averages(),
            buffers);
  }

  private Defended aggregate(Step now) {
    try {
      if (now.answers().isEmpty()) {
        throw new NotEnoughProposalsException("no worker sent a proposal");
      }
      Proposals proposals = now.proposals().notingTo(notes);
      aggregate(proposals, now.aggregate());
      Set<Integer> excluded = new TreeSet<>(Ints.asList(proposals.excludedWorkers()));
      return new Defended(false, excluded, proposals.outvoted());
    } catch (NotEnoughProposalsException e) {
      if (skipped % SAY_AGAIN == 0) {
        // As the run's files count
        LOG.warn(
            "step {} is skipped, like any later one with this cause: {}", step + 1, e.getMessage());
      }
      return new Defended(true, Set.of(), List.of());
    } catch (IndexOutOfBoundsException e) {
      if (now.answers().stream().anyMatch(answer -> answer.worker() >= now.answers().size())) {
        LOG.warn(
            "this step has {} rows, but worker ids run up to {}; if the rule keeps a value for each worker, size that by WorkerIds.count()",
            now.answers().size(),
            rounds.participation().workers() - 1);
      }
      throw e;
    }
  }

  private void aggregate(Proposals proposals, Row out) {
    voted = Optional.empty();
    Aggregator now = rule.get();
    if (proposals.signs().isPresent() && now instanceof SignAggregator voting) {
      // Never reused: the server may still be sending it while the rule computes the next one
      SignRow vote = new SignRow(out.dimension());
      voting.vote(proposals, vote);
      vote.unpack(out.values());
      voted = Optional.of(vote);
    } else {
      RuleCalls.aggregate(now, proposals, out);
    }
  }

  @Override
  public void close() {
    watch.close();
    model.close();
  }
}
