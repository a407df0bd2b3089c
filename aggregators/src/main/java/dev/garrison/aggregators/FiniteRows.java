package dev.garrison.aggregators;

import dev.garrison.aggregators.kernels.RowGram;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The rows of one step that have no NaN or infinite entry: what vector-wise rules work on. Each row
 * that has one is excluded and spends one of the f.
 *
 * <p>Rows are numbered anew, without gaps, in the order of their workers. Reused from step to step,
 * one thread at a time.
 */
class FiniteRows {
  private final Requirement requirement;
  private final int declaredF;
  private final Weights weights;
  private final WeightLimit limit;
  private Proposals proposals;
  private int[] index = {};
  private int count;
  private int f;

  /**
   * @param rule class of the rule, for its name and requirement
   * @throws IllegalArgumentException if the cohort does not meet it
   */
  FiniteRows(Class<?> rule, Cohort cohort) {
    this(rule, cohort, Weights.equal());
  }

  /**
   * @param weights of the workers
   * @throws IllegalArgumentException if the cohort or the weights do not meet the requirement
   */
  FiniteRows(Class<?> rule, Cohort cohort, Weights weights) {
    this.requirement = Requirement.of(rule).check(cohort);
    this.declaredF = cohort.f();
    this.weights = weights;
    this.limit = new WeightLimit(requirement.rule(), cohort, weights);
  }

  /**
   * Takes the finite rows of a step.
   *
   * @param isFinite by number of the row in {@code step}
   * @throws NotEnoughProposalsException if too few are, or those f that weigh most hold half of the
   *     weight
   */
  void select(Proposals step, IntPredicate isFinite) {
    proposals = step;
    if (index.length != step.count()) {
      index = new int[step.count()];
    }
    count = 0;
    for (int i = 0; i < step.count(); i++) {
      if (isFinite.test(i)) {
        index[count++] = i;
      } else {
        step.exclude(i);
      }
    }
    f = Math.max(0, declaredF - (step.count() - count));
    requirement.checkStep(count, f);
    int[] workers = new int[count];
    Arrays.setAll(workers, i -> step.worker(index[i]));
    limit.checkStep(workers, f);
  }

  /**
   * Takes the finite rows of a step, found by their norms.
   *
   * @return the norm of each
   * @throws NotEnoughProposalsException as {@link #select(Proposals, IntPredicate)} does
   */
  double[] selectByNorm(Proposals step) {
    double[] squared = step.space().squaredNorms(step.handles());
    return selectBy(step, Arrays.stream(squared).map(Math::sqrt).toArray());
  }

  /** Takes the rows whose value, such as a distance, is finite, and returns their values. */
  double[] selectBy(Proposals step, double[] values) {
    select(step, i -> Double.isFinite(values[i]));
    return IntStream.range(0, count).mapToDouble(i -> values[index[i]]).toArray();
  }

  /**
   * As {@link #selectByNorm(Proposals)}, and leaves the inner products of all rows in {@code gram}.
   */
  double[] selectByNorm(Proposals step, RowGram gram) {
    gram.compute(step.rows());
    return selectBy(
        step,
        IntStream.range(0, step.count()).mapToDouble(i -> Math.sqrt(gram.get(i, i))).toArray());
  }

  /** Weight of each finite row's worker; all 1 if they are equal. */
  long[] weights() {
    return IntStream.range(0, count)
        .mapToLong(i -> weights.isEqual() ? 1 : weights.of(proposals.worker(index[i])))
        .toArray();
  }

  /** Number of finite rows. */
  int count() {
    return count;
  }

  /** How many of them may be Byzantine. */
  int f() {
    return f;
  }

  /** Number of the row in the proposals. */
  int index(int i) {
    return index[i];
  }

  /** The row itself. */
  float[] row(int i) {
    return proposals.row(index[i]);
  }

  /** All of them, in order. */
  float[][] all() {
    return IntStream.range(0, count).mapToObj(this::row).toArray(float[][]::new);
  }

  /** The row where it lies. */
  Row handle(int i) {
    return proposals.handle(index[i]);
  }

  /** All of them where they lie, in order. */
  Row[] handles() {
    Row[] handles = new Row[count];
    Arrays.setAll(handles, this::handle);
    return handles;
  }

  /** Those of these numbers where they lie, in the order given. */
  Row[] handles(int[] numbers) {
    Row[] handles = new Row[numbers.length];
    Arrays.setAll(handles, k -> handle(numbers[k]));
    return handles;
  }

  /** Notes that a row had no part in the result. */
  void exclude(int i) {
    proposals.exclude(index[i]);
  }

  /** Notes every one of them as excluded but those of these numbers. */
  void excludeAllBut(int[] numbers) {
    boolean[] kept = new boolean[count];
    for (int number : numbers) {
      kept[number] = true;
    }
    for (int i = 0; i < count; i++) {
      if (!kept[i]) {
        exclude(i);
      }
    }
  }

  /** Those of these numbers, in the order given. */
  float[][] select(int[] numbers) {
    return IntStream.of(numbers).mapToObj(this::row).toArray(float[][]::new);
  }

  /** As {@link #select(Proposals, IntPredicate)}, and finds the finite rows itself, in parallel. */
  void selectFinite(Proposals step) {
    boolean[] finite = find(step);
    select(step, i -> finite[i]);
  }

  /** Whether each row is finite; in parallel. */
  static boolean[] find(Proposals step) {
    return step.space().finite(step.handles());
  }

  /**
   * Returns the finite rows of a step, which are the given proposals if all are.
   *
   * @throws NotEnoughProposalsException if none is
   */
  static Proposals only(Proposals step) {
    boolean[] finite = find(step);
    int[] kept = IntStream.range(0, finite.length).filter(i -> finite[i]).toArray();
    if (kept.length == 0) {
      throw new NotEnoughProposalsException("needs a finite proposal, got none");
    }
    return kept.length == finite.length ? step : step.only(kept);
  }

  /** Notes the weight of each finite row in the result. */
  void weigh(Influence influence) {
    proposals.weigh(() ->
        Influence.ofSome(proposals.count(), Arrays.copyOf(index, count), influence.weights()));
  }

  /** Notes that the result is the mean of the rows with these numbers, and excludes the others. */
  void keep(int[] numbers) {
    keep(numbers, () -> Influence.equal(numbers.length));
  }

  /**
   * Notes that the result is a weighted sum of the rows with these numbers, and excludes the
   * others.
   */
  void keep(int[] numbers, Influence ofThose) {
    excludeAllBut(numbers);
    weigh(() -> Influence.ofSome(count, numbers, ofThose.weights()));
  }

  /** Writes a weighted sum of the finite rows, and notes its weights. */
  void sum(double[] factors, Row out) {
    proposals.space().sum(factors, handles(), out);
    weigh(() -> factors);
  }

  /** Writes the mean of the rows with these numbers, summed in that order, and notes it. */
  void mean(int[] numbers, Row out) {
    keep(numbers);
    proposals.space().mean(handles(numbers), out);
  }
}
