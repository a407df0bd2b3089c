package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Disagreement;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.NoteSink;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.SignAggregator;
import dev.garrison.aggregators.SignRow;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.pools.SeatedPool;
import dev.garrison.core.Timeline;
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
import java.util.ArrayList;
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
  private Optional<SignRow> voted = Optional.empty();
  private TrafficCounts traffic = TrafficCounts.NONE;
  private NoteSink notes = NoteSink.NONE;
  private long step;
  private long skipped;
  private long previousEnd;
  private StepPhase phase = StepPhase.BETWEEN_STEPS;

  /**
   * @param pool closed by the caller, after this
   * @param rounds what the workers do at each step
   * @param audit checks workers by others; empty for none
   * @param rule the pre-aggregators and the aggregation rule, as they are at each step
   * @param adversary forges the rows of the colluding workers; empty if there are none
   * @param ownGradient the server's own gradient, computed at every step for a rule that needs it
   * @param model closed with this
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
            codec, sparse.map(SparseRows::length).orElse(model.parameters().dimension()));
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
    long start = System.nanoTime();
    if (previousEnd == 0) {
      previousEnd = start;
    }
    phase = StepPhase.COLLECTING;
    StepRequest drawn = rounds.request(step, model.parameters(), model.change());
    ownGradient.ifPresent(own -> own.computeAt(step, model.parameters(), drawn.work()));
    StepRequest request = withoutLeftOut(drawn);
    StepResults round = pool.step(request);
    if ((stop.isAsked() || (pool instanceof SeatedPool seats && seats.isSpent()))
        && round.answers().isEmpty()) {
      round.close();
      phase = StepPhase.BETWEEN_STEPS;
      return false;
    }
    Optional<ModelState> other = otherState.apply(round);
    if (other.isPresent()) {
      round.close();
      model.replaceState(other.get());
      return advance(user, otherState);
    }
    Audit.Outcome checked = check(request, round);
    long computed = System.nanoTime();
    long runsBefore = defenceRuns();
    UnpackedRows unpacked = new UnpackedRows(buffers.vectors());
    ImmutableList<WorkerResult> answers =
        sparse.map(rows -> rows.received(step, checked.answers())).orElse(checked.answers());
    ImmutableList<WorkerResult> honest =
        adversary.map(all -> all.honest(step, answers)).orElse(answers);
    try (Step now = step(request, round, answers, honest, unpacked)) {
      long attacked = System.nanoTime();
      float rate = model.rate(step);
      Set<Integer> excluded = new TreeSet<>();
      List<Disagreement> disagreements = new ArrayList<>(checked.disagreements());
      boolean applied = watch.during(step, () -> aggregate(now, excluded, disagreements));
      long aggregated = System.nanoTime();
      if (applied) {
        float[] update =
            sparse.map(rows -> rows.whole(step, now.aggregate())).orElse(now.aggregate());
        model.apply(step, update, voted, now.answers());
        adversary.ifPresent(all -> all.applied(update));
      } else {
        skipped++;
        model.skip();
      }
      step++;
      phase = StepPhase.BETWEEN_STEPS;
      long applyEnd = System.nanoTime();
      double norm = applied ? norm(now.aggregate()) : Double.NaN;
      long end = System.nanoTime();
      PhaseTimes times =
          new PhaseTimes(
              computed - start,
              adversary.isPresent() ? attacked - computed : 0,
              aggregated - attacked,
              applyEnd - aggregated,
              end - previousEnd);
      previousEnd = end;
      Timeline.note("wait for proposals", start, computed);
      Timeline.note("attack", computed, attacked);
      Timeline.note("aggregate", attacked, aggregated);
      Timeline.note("apply", aggregated, applyEnd);
      return user.accept(
          new StepReport(
              step,
              honestLoss.of(honest),
              rate,
              norm,
              now.answers().size(),
              rollCall.note(drawn, now.answers(), excluded, pool.counts()),
              !applied,
              defenceRuns() - runsBefore,
              times,
              ImmutableList.copyOf(disagreements),
              travelled()),
          now);
    } catch (CancellationException e) {
      // The run is ending and abandons the step: the state from before it remains.
      return false;
    }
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

  /** Forges the adversary's rows. Closes the round if the attack is interrupted or fails. */
  private Step step(
      StepRequest request,
      StepResults round,
      ImmutableList<WorkerResult> computed,
      ImmutableList<WorkerResult> honest,
      UnpackedRows unpacked) {
    try {
      List<WorkerResult> forged =
          watch.during(step, () -> forged(request, computed, honest, unpacked));
      sparse.ifPresent(rows -> forged.forEach(answer -> rows.restrict(step, answer.row())));
      return new Step(step, round, honest, forged, buffers, unpacked);
    } catch (RuntimeException | Error e) {
      round.close();
      throw e;
    }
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

  /** Aggregates the proposals; returns false if there were too few. */
  private boolean aggregate(Step now, Set<Integer> excluded, List<Disagreement> disagreements) {
    try {
      if (now.answers().isEmpty()) {
        throw new NotEnoughProposalsException("no worker sent a proposal");
      }
      Proposals proposals = now.proposals().notingTo(notes);
      aggregate(proposals, now.aggregate());
      for (int worker : proposals.excludedWorkers()) {
        excluded.add(worker);
      }
      disagreements.addAll(proposals.outvoted());
      return true;
    } catch (NotEnoughProposalsException e) {
      if (skipped % SAY_AGAIN == 0) {
        // As the run's files count
        LOG.warn(
            "step {} is skipped, like any later one with this cause: {}", step + 1, e.getMessage());
      }
      return false;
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

  private void aggregate(Proposals proposals, float[] out) {
    voted = Optional.empty();
    Aggregator now = rule.get();
    if (proposals.signs().isPresent() && now instanceof SignAggregator voting) {
      // Never reused: the server may still be sending it while the rule computes the next one
      SignRow vote = new SignRow(out.length);
      voting.vote(proposals, vote);
      vote.unpack(out);
      voted = Optional.of(vote);
    } else {
      RuleCalls.aggregate(now, proposals, out);
    }
  }

  private double norm(float[] vector) {
    return RowNorms.of(vector);
  }

  @Override
  public void close() {
    watch.close();
    model.close();
  }
}
