package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Disagreement;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.cluster.StepRequest;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import dev.garrison.runner.config.AuditOptions;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Finds workers that miscompute. At some steps every worker computes the batch of another one as
 * well, once its own proposal is there, so that nobody knows when it is watched. Honest answers are
 * equal to the bit. Where two differ, further workers compute the batch until f + 1 answers agree:
 * one of these at least is honest, and whoever said something else is proven wrong. The agreed
 * answer takes the place of a wrong proposal in the same step.
 *
 * <p>A worker that {@linkplain Roundings rounds differently} can neither be checked nor check
 * others. It is not accused, but f + 1 others compute its batch at every step, so a liar gains
 * nothing by that claim. Where too few round alike for that, which f liars alone cannot bring
 * about, audits prove nothing.
 *
 * <p>One thread. After Gupta and Vaidya 2019, Randomized Reactive Redundancy for Byzantine
 * Fault-Tolerance in Parallelized Learning.
 */
final class Audit implements TypedStateful {
  private static final Logger LOG = LogManager.getLogger();
  private static final String PROVEN = "proven";
  private static final String LEFT_OUT = "left-out-after";

  /** Faults that are logged; the others are in the run's file alone. */
  private static final int MOST_LOGGED = 20;

  private final WorkerPool pool;
  private final int workers;
  private final AuditOptions options;
  private final int enough;
  private final Seed seed;
  private final IntPredicate spares;
  private final Roundings roundings;

  /** Steps at which a worker was proven wrong, by id. */
  private final int[] proven;

  /** The step after which a worker is left out of the run, counted from 1; 0 for none. */
  private final int[] leftOutAfter;

  private int logged;

  /**
   * @param workers number n of all workers
   * @param declared f
   * @param spares whether the run can go on without a number of workers
   * @param seed of the draws, unknown to workers
   */
  Audit(
      WorkerPool pool,
      int workers,
      AuditOptions options,
      int declared,
      IntPredicate spares,
      Seed seed) {
    this.pool = pool;
    this.workers = workers;
    this.options = options;
    this.enough = agreeing(declared);
    this.spares = spares;
    this.roundings =
        new Roundings(
            pool,
            workers,
            "audits cannot check it, and others compute its batches if at least %d of them are alike"
                .formatted(enough));
    this.seed = seed;
    this.proven = new int[workers];
    this.leftOutAfter = new int[workers];
  }

  /** How many equal answers prove a batch's gradient, among them an honest one. */
  private static int agreeing(int declared) {
    return Math.max(1, declared) + 1;
  }

  /** The minimum number of workers of which enough are honest to agree. */
  static int fewest(int declared) {
    return 2 * agreeing(declared) - 1;
  }

  /**
   * What came of an audit.
   *
   * @param answers those of the step, corrected; without any that no majority confirmed
   * @param disagreements what was proven, and what stayed undecided
   */
  record Outcome(ImmutableList<WorkerResult> answers, ImmutableList<Disagreement> disagreements) {}

  /** Audits a step, if it is one of those drawn. */
  Outcome check(StepRequest request, ImmutableList<WorkerResult> answers) {
    SplittableRandom random = seed.derive("audit", request.step()).random();
    ImmutableSet<Integer> unusual = roundings.unusual(excluded());
    boolean provable = unusual.isEmpty() || workers - excluded().size() - unusual.size() >= enough;
    Set<Integer> replaced = provable ? unusual : Set.of();
    boolean drawn = random.nextDouble() < options.share() && answers.size() >= enough;
    if (!drawn && replaced.isEmpty()) {
      return new Outcome(answers, ImmutableList.of());
    }
    List<Disagreement> faults = new ArrayList<>();
    List<Disagreement> undecided = new ArrayList<>();
    Map<Integer, WorkerResult> corrected = new HashMap<>();
    answers.forEach(answer -> corrected.put(answer.worker(), answer));
    ImmutableList<WorkerResult> alike =
        answers.stream()
            .filter(answer -> !replaced.contains(answer.worker()))
            .collect(ImmutableList.toImmutableList());
    List<Dispute> disputes =
        new ArrayList<>(drawn ? disputes(request, alike, replaced, random) : List.of());
    replaced.stream()
        .filter(corrected::containsKey)
        .forEach(worker -> disputes.add(new Dispute(worker)));
    for (Dispute dispute : disputes) {
      settle(request, dispute, alike, random);
      Optional<Answer> right = dispute.agreed();
      if (right.isPresent()) {
        if (provable) {
          faults.addAll(dispute.faults(right.get()));
        }
        corrected.put(dispute.batch, right.get().of(dispute.batch));
      } else {
        LOG.warn(
            "step {}: the gradient of worker {} is left out: {} answers, and no {} agree",
            request.step() + 1,
            dispute.batch,
            dispute.answers.size(),
            enough);
        if (!replaced.contains(dispute.batch)) {
          undecided.add(dispute.undecided());
        }
        corrected.remove(dispute.batch);
      }
    }
    faults.forEach(fault -> log(request.step(), fault));
    faults.stream()
        .map(Disagreement::worker)
        .distinct()
        .forEach(worker -> count(request.step(), worker));
    return new Outcome(
        answers.stream()
            .map(answer -> corrected.get(answer.worker()))
            .filter(answer -> answer != null)
            .collect(ImmutableList.toImmutableList()),
        ImmutableList.<Disagreement>builder().addAll(faults).addAll(undecided).build());
  }

  /** Has every worker compute the batch of another one. */
  private List<Dispute> disputes(
      StepRequest request,
      ImmutableList<WorkerResult> answers,
      Set<Integer> replaced,
      SplittableRandom random) {
    int shift = shift(random);
    List<Dispute> disputes = new ArrayList<>();
    for (WorkerResult answer : answers) {
      // Otherwise a liar could shield the worker whom it should check
      if (replaced.contains(Math.floorMod(answer.worker() - shift, workers))) {
        Dispute dispute = new Dispute(answer.worker());
        dispute.add(answer.worker(), answer);
        disputes.add(dispute);
      }
    }

    ImmutableSet<Integer> present =
        answers.stream().map(WorkerResult::worker).collect(ImmutableSet.toImmutableSet());
    ImmutableSet<Integer> auditors =
        present.stream()
            .filter(worker -> present.contains((worker + shift) % workers))
            .collect(ImmutableSet.toImmutableSet());
    if (auditors.isEmpty()) {
      return disputes;
    }
    Map<Integer, WorkerResult> owners = new HashMap<>();
    answers.forEach(answer -> owners.put(answer.worker(), answer));
    try (StepResults second = pool.step(request.audit(auditors, shift))) {
      for (WorkerResult answer : second.answers()) {
        int batch = (answer.worker() + shift) % workers;
        if (!Answer.areEqual(answer, owners.get(batch))) {
          Dispute dispute = new Dispute(batch);
          dispute.add(batch, owners.get(batch));
          dispute.add(answer.worker(), answer);
          disputes.add(dispute);
        }
      }
    }
    return disputes;
  }

  /**
   * How far from its own the batch is that a worker computes: drawn among the distances at which
   * the fewest pairs share a machine, which would miscompute twice the same.
   */
  private int shift(SplittableRandom random) {
    long[] together =
        IntStream.range(1, workers)
            .mapToLong(by ->
                IntStream.range(0, workers)
                    .filter(id -> pool.place(id).equals(pool.place((id + by) % workers)))
                    .count())
            .toArray();
    long fewest = Arrays.stream(together).min().orElse(0);
    int[] best = IntStream.range(1, workers).filter(by -> together[by - 1] == fewest).toArray();
    return best[random.nextInt(best.length)];
  }

  /** Asks one worker after the other until enough answers agree, or everybody was asked. */
  private void settle(
      StepRequest request,
      Dispute dispute,
      ImmutableList<WorkerResult> present,
      SplittableRandom random) {
    List<Integer> others = new ArrayList<>();
    present.stream()
        .map(WorkerResult::worker)
        .filter(id -> !dispute.answers.containsKey(id))
        .forEach(others::add);
    while (dispute.agreed().isEmpty() && !others.isEmpty()) {
      int next = others.remove(random.nextInt(others.size()));
      int shift = Math.floorMod(dispute.batch - next, workers);
      try (StepResults further = pool.step(request.audit(ImmutableSet.of(next), shift))) {
        further.answers().forEach(answer -> dispute.add(next, answer));
      }
    }
  }

  private void log(long step, Disagreement fault) {
    logged++;
    if (logged <= MOST_LOGGED) {
      LOG.warn(
          "worker {} ({}) computed step {} wrongly, on the batch of worker {}: {} of its values, by up to"
              + " {}",
          fault.worker(),
          pool.place(fault.worker()),
          // As the run's files count
          step + 1,
          fault.batch(),
          fault.coordinates(),
          "%.3g".formatted(fault.largest()));
    }
  }

  /** Counts a step at which a worker was proven wrong, and leaves the worker out if it is due. */
  private void count(long step, int worker) {
    proven[worker]++;
    if (proven[worker] != options.excludeAfter()) {
      return;
    }
    if (spares.test(excluded().size() + 1)) {
      leftOutAfter[worker] = Ints.saturatedCast(step + 1);
      sayLeftOut(worker);
    } else {
      LOG.warn(
          "worker {} stays in the run, since the rule needs that many; audits still mend its gradients",
          worker);
    }
  }

  private void sayLeftOut(int worker) {
    LOG.warn(
        "worker {} ({}) is left out of the run after step {}: it computed {} steps wrongly",
        worker,
        pool.place(worker),
        leftOutAfter[worker],
        proven[worker]);
  }

  /** The workers that are left out of the run. */
  ImmutableSortedSet<Integer> excluded() {
    return IntStream.range(0, workers)
        .filter(worker -> leftOutAfter[worker] > 0)
        .boxed()
        .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare));
  }

  @Override
  public State save() {
    return new State().putValue(PROVEN, proven.clone()).putValue(LEFT_OUT, leftOutAfter.clone());
  }

  @Override
  public void load(State state) {
    restore(state.value(PROVEN, int[].class), proven);
    restore(state.value(LEFT_OUT, int[].class), leftOutAfter);
    excluded().forEach(this::sayLeftOut);
  }

  private void restore(int[] saved, int[] into) {
    if (saved.length != workers) {
      throw new IllegalArgumentException("the workers' proven faults are missing or of others");
    }
    System.arraycopy(saved, 0, into, 0, workers);
  }

  /** What several workers say of one batch. */
  private final class Dispute {
    private final int batch;
    private final Map<Integer, Answer> answers = new HashMap<>();

    Dispute(int batch) {
      this.batch = batch;
    }

    void add(int worker, WorkerResult result) {
      answers.put(worker, Answer.copyOf(result));
    }

    /** What enough workers say. */
    Optional<Answer> agreed() {
      return answers.values().stream()
          .filter(one -> answers.values().stream().filter(one::says).count() >= enough)
          .findFirst();
    }

    /** The proposal of the batch's own worker beside another answer. */
    Disagreement undecided() {
      float[] own = answers.get(batch).proposal().toFloats();
      return answers.values().stream()
          .map(answer -> answer.proposal().toFloats())
          .map(row -> Disagreement.of(batch, batch, Disagreement.Verdict.UNDECIDED, own, row))
          .max(Comparator.comparingInt(Disagreement::coordinates))
          .orElseThrow();
    }

    List<Disagreement> faults(Answer right) {
      return answers.entrySet().stream()
          .filter(entry -> !entry.getValue().says(right))
          .sorted(Map.Entry.comparingByKey())
          .map(entry ->
              Disagreement.of(
                  entry.getKey(),
                  batch,
                  Disagreement.Verdict.PROVEN,
                  entry.getValue().proposal().toFloats(),
                  right.proposal().toFloats()))
          .toList();
    }
  }

  /**
   * Refuses audits where honest answers may differ, nobody computes them, or too few could agree.
   *
   * @param colluding whether an adversary forges rows
   * @param momentum of the workers, 0 for none
   * @throws UserException naming the option that is in the way
   */
  static void checkConditions(RunConfig config, Copies copies, boolean colluding, float momentum) {
    if (!config.audit().isOn()) {
      return;
    }
    int declared = config.population().declared();
    int present = config.rounds().participants();
    if (present < fewest(declared)) {
      throw refusal(
          "with --nb-decl-byz-workers %d it takes %d workers at a step to tell who is wrong, got %d"
              .formatted(declared, fewest(declared), present));
    }
    if (config.audit().excludeAfter() > 0 && present < config.population().workers()) {
      throw Flags.EXCLUDE_AFTER.refusal(
          "does not go with --participation, which would still draw the workers left out; leave out one"
              + " of the two");
    }
    if (colluding) {
      throw refusal(
          "it looks for broken machines, and --attack %s forges rows that nobody computes; take a local attack"
              .formatted(config.attack().orElseThrow().name()));
    }
    if (copies.replication() > 1) {
      throw refusal(
          "--assignment has every batch computed several times already; give one of the two");
    }
    if (momentum > 0) {
      throw refusal(
          "the workers' momentum (--worker-momentum, or of --optimizer) differs from one to the other;"
              + " take --optimizer momentum at the server");
    }
  }

  private static UserException refusal(String reason) {
    return Flags.AUDIT.refusal(reason);
  }
}
