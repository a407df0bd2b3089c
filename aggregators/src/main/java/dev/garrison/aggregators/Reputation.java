package dev.garrison.aggregators;

import com.google.common.collect.Sets;
import com.google.common.math.Quantiles;
import com.google.common.primitives.Doubles;
import dev.garrison.aggregators.kernels.CentreDistances;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Scores workers over time, and leaves out those with a low score for a while.
 *
 * <p>Shapes: n rows of length d. Formula: s ← 0.9 s + 0.1 (1 − e). The evidence e, at most 1, adds
 * up an unusual distance to the coordinate-wise median (1), an unusual angle to it (½), exclusion
 * by the rule (½, less if it excludes many), lateness (¼), and malformed or non-finite rows (1).
 * Below the threshold a worker is evicted for penalty·2^strikes steps. Then it is watched for 20
 * steps, from s = ¾, and returns unless s has fallen.
 *
 * <p>Requirement: none of its own. An evicted worker may be honest, so f stays as it is. At most f
 * rows are left out, and only as many as the defence can spare: the rule keeps its promise. The
 * lowest scores go first. Ties: the lower worker id stays.
 *
 * <p>Guarantee: none of its own. The rule behind it keeps its guarantee.
 *
 * <p>Inputs are not modified. One call at a time. Cost: a median and two readings of the rows.
 *
 * <p>It has no paper.
 */
@Plugin(
    name = "reputation",
    summary = "scores workers over time, evicts low scores, and readmits after probation")
public final class Reputation implements PreAggregator, Ledger, TypedStateful {
  private static final int PROBATION_STEPS = 20;
  private static final float PROBATION_SCORE = 0.75f;

  /** Three standard deviations of a normal distribution, in median absolute deviations. */
  private static final double UNUSUAL = 3 * 1.4826;

  /** The longest eviction, in steps. */
  private static final int LONGEST = 1 << 24;

  private static final class Account {
    float score = 1;
    Status status = Status.ACTIVE;
    int stepsLeft;
    int strikes;
    float evidence;
  }

  private record SavedAccount(
      float score, Status status, int stepsLeft, int strikes, float evidence) {}

  private final int f;
  private final RowsNeeded needed;
  private final double threshold;
  private final int penalty;
  private final boolean act;
  private final SortedMap<Integer, Account> accounts = new TreeMap<>();
  private final Set<Integer> passed = new HashSet<>();
  private final Median median = new Median(new Cohort(1, 0), Weights.equal());
  private final ReferenceProducts products = new ReferenceProducts();
  private float[] centre = {};

  /** Honest workers with unusual data look guilty; {@code act:false} shows who would go. */
  public Reputation(
      Cohort cohort,
      RowsNeeded needed,
      @Arg(name = "threshold", value = "0.5", min = 0, max = 1, help = "a lower score evicts")
          double threshold,
      @Arg(
              name = "penalty",
              value = "50",
              min = 1,
              help = "steps of the first eviction; each further one takes twice as long")
          int penalty,
      @Arg(name = "act", value = "true", help = "false: only report, in workers.csv") boolean act) {
    this.f = cohort.f();
    this.needed = needed;
    this.threshold = threshold;
    this.penalty = penalty;
    this.act = act;
  }

  @Override
  public Proposals apply(Proposals proposals) {
    Account[] present =
        IntStream.range(0, proposals.count())
            .mapToObj(i -> account(proposals.worker(i)))
            .toArray(Account[]::new);
    weigh(proposals, present);
    Set<Account> heard = Set.of(present);
    accounts.values().forEach(account -> advance(account, heard.contains(account)));
    List<Integer> gone =
        IntStream.range(0, present.length)
            .filter(i -> act && present[i].status != Status.ACTIVE)
            .boxed()
            .sorted(
                Comparator.<Integer>comparingDouble(i -> present[i].score)
                    .thenComparing(Comparator.reverseOrder()))
            .limit(Math.max(0, Math.min(f, present.length - needed.minimum())))
            .toList();
    Proposals rest =
        proposals.only(IntStream.range(0, present.length).filter(i -> !gone.contains(i)).toArray());
    passed.clear();
    IntStream.range(0, rest.count()).map(rest::worker).forEach(passed::add);
    return rest;
  }

  private void weigh(Proposals proposals, Account[] present) {
    boolean[] found = FiniteRows.find(proposals);
    BitSet finite = new BitSet();
    for (int i = 0; i < present.length; i++) {
      finite.set(i, found[i]);
      present[i].evidence += finite.get(i) ? 0 : 1;
    }
    int[] active = finite.stream().filter(i -> present[i].status == Status.ACTIVE).toArray();
    if (active.length == 0) {
      return;
    }
    centre = Vectors.sized(centre, proposals.dimension());
    median.aggregate(proposals.only(active), centre);
    double[] squared = CentreDistances.squared(proposals.rows(), centre);
    products.compute(proposals.rows(), centre);
    IntToDoubleFunction far = unusual(i -> Math.sqrt(squared[i]), active);
    IntToDoubleFunction askew = unusual(i -> 1 - products.cosine(i), active);
    finite.stream()
        .forEach(i ->
            present[i].evidence += (float) (far.applyAsDouble(i) + askew.applyAsDouble(i) / 2));
  }

  /** Rises from 0 at three deviations above the active rows' median to 1 at six. */
  private static IntToDoubleFunction unusual(IntToDoubleFunction value, int[] active) {
    double[] values = IntStream.of(active).mapToDouble(value).toArray();
    double middle = Quantiles.median().compute(values);
    double spread =
        UNUSUAL
            * Quantiles.median()
                .compute(Arrays.stream(values).map(one -> Math.abs(one - middle)).toArray());
    return i ->
        value.applyAsDouble(i) <= middle
            ? 0
            : Doubles.constrainToRange((value.applyAsDouble(i) - middle) / spread - 1, 0, 1);
  }

  private void advance(Account account, boolean heard) {
    if (account.status != Status.EVICTED && (heard || account.evidence > 0)) {
      account.score = (float) (0.9 * account.score + 0.1 * (1 - Math.min(1, account.evidence)));
    }
    account.evidence = 0;
    if (account.status == Status.ACTIVE ? account.score >= threshold : --account.stepsLeft > 0) {
      return;
    }
    if (account.status == Status.EVICTED) {
      account.status = Status.PROBATION;
      account.score = PROBATION_SCORE;
      account.stepsLeft = PROBATION_STEPS;
    } else if (account.status == Status.PROBATION && account.score >= PROBATION_SCORE) {
      account.status = Status.ACTIVE;
    } else {
      account.status = Status.EVICTED;
      account.stepsLeft = (int) Math.min(LONGEST, Math.scalb((double) penalty, account.strikes++));
    }
  }

  private Account account(int worker) {
    return accounts.computeIfAbsent(worker, id -> new Account());
  }

  @Override
  public void note(Set<Integer> excluded, Set<Integer> late, Set<Integer> malformed) {
    Set<Integer> byRule = Set.copyOf(Sets.intersection(excluded, passed));
    byRule.forEach(id -> account(id).evidence += (1 - (float) byRule.size() / passed.size()) / 2);
    late.forEach(id -> account(id).evidence += 0.25f);
    malformed.forEach(id -> account(id).evidence += 1);
  }

  @Override
  public Standing standing(int worker) {
    Account account = accounts.getOrDefault(worker, new Account());
    return new Standing(account.score, account.status, account.strikes);
  }

  @Override
  public State save() {
    State all = new State();
    accounts.forEach((id, one) ->
        all.putValue(
            "" + id,
            new SavedAccount(one.score, one.status, one.stepsLeft, one.strikes, one.evidence)));
    return all;
  }

  @Override
  public void load(State state) {
    accounts.clear();
    for (String id : state.names()) {
      SavedAccount saved = state.value(id, SavedAccount.class);
      Account one = account(Integer.parseInt(id));
      one.score = saved.score();
      one.status = saved.status();
      one.stepsLeft = saved.stepsLeft();
      one.strikes = saved.strikes();
      one.evidence = saved.evidence();
    }
  }

  @Override
  public void forget(int worker) {
    accounts.remove(worker);
  }
}
