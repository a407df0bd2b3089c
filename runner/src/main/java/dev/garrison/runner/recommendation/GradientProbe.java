package dev.garrison.runner.recommendation;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.math.IntMath;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.aggregators.space.Term;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchGradient;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Weight;
import dev.garrison.runner.config.Balancing;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trials.TrialRun;
import dev.garrison.runner.weights.StartingPoint;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Computes gradients at the server before a run starts, from the weights that the run starts with.
 *
 * <p>It reads the server's own examples, and never a worker's message. Each result is a median over
 * at least 2f + 1 workers' shares, so that f bad shares cannot move it outside the range of the
 * others. Not thread-safe.
 */
final class GradientProbe implements AutoCloseable {
  /** Larger models are not measured, since a server would take too long on its own. */
  private static final long MAX_VALUES = 100_000_000;

  /** A trial holds out one row in so many. */
  private static final int HOLD_OUT_EVERY = 5;

  /** A trial is scored on about so many examples. */
  private static final int SCORED_EXAMPLES = 400;

  /** A gradient that has grown by this factor has exploded. */
  private static final double MAX_GROWTH = 1000;

  /** The seed is fixed, so that runs on the same examples get the same options. */
  private static final Seed SEED = new Seed(0);

  /** The terms of {@link #sumsOfGradient}. */
  private static final Formula SUMS =
      Formula.of(
          Term.row(0).wide().squared(),
          Term.constant(0).isBelow(Term.row(0).abs()).choose(Term.constant(1), Term.constant(0)));

  /**
   * The medians over the shares.
   *
   * @param active the number of nonzero values in a gradient
   */
  record Measurement(double norm, double loss, double active) {}

  private final StartingPoint start;
  private final GradientComputer computer;
  private final List<HeldOutRows> scored;
  private final List<BatchSampler> whole;
  private final List<BatchSampler> heldOut;
  private final TrialData training;
  private final Batch batch;
  private final Row gradient;

  /** Zeros; empty on a device. */
  private final float[] origin;

  private GradientProbe(Choices run, StartingPoint start, int count) {
    this.start = start;
    Dataset data = examples(run, start.experiment());
    List<int[]> all = shares(run, data);
    BatchOrder order = run.balancesClasses() ? BatchOrder.BALANCED : BatchOrder.SHUFFLED;
    whole = samplers(data, order, count, Lists.transform(all, share -> select(share, row -> true)));
    List<int[]> held =
        Lists.transform(all, share -> select(share, row -> row % HOLD_OUT_EVERY == 1));
    scored =
        run.balancesClasses()
            ? HeldOutRows.mostTelling(
                Lists.transform(held, rows -> HeldOutRows.balanced(data, rows)),
                count,
                (double) SCORED_EXAMPLES / count)
            : held.stream().limit(count).map(HeldOutRows::plain).toList();
    heldOut =
        samplers(data, order, count, Lists.transform(scored, share -> Ints.toArray(share.rows())));
    List<int[]> kept =
        all.stream().map(share -> select(share, row -> row % HOLD_OUT_EVERY != 1)).toList();
    // Soft balancing comes with the trial's options
    boolean soft = Balancing.read(run.given.with(run.chosen())).isSoft();
    training = new TrialData(start.experiment(), data, kept, soft ? BatchOrder.SHUFFLED : order);
    batch = new Batch(data.shape(), start.experiment().batchSize());
    computer = start.replica().lane(batch.size());
    RowSpace space = start.replica().space();
    gradient = space.take(start.replica().dimension());
    origin = new float[space.isHeap() ? gradient.dimension() : 0];
  }

  /** Ends the trials whose gradients explode, before a user's code sees an overflow. */
  void guardUserCode(double initialNorm) {
    start.replica().limitPythonGradients(MAX_GROWTH * Math.max(1, initialNorm));
  }

  /** Returns whether the model is too large to be measured. */
  static boolean isTooLarge(Choices run) {
    return run.weights().stream().mapToLong(Weight::size).sum() * shareCount(run) > MAX_VALUES;
  }

  private static int shareCount(Choices run) {
    return Math.max(3, 2 * run.config.rounds().declared() + 1);
  }

  /** Applies a function to the run's probe. Returns empty if the server cannot measure. */
  static <T> Optional<T> with(Choices run, Function<GradientProbe, T> function) {
    return with(run, run.config, function);
  }

  /** The same for a run that stands in for the one that was asked for, whose mistakes count. */
  static <T> Optional<T> with(Choices run, RunConfig asked, Function<GradientProbe, T> function) {
    Dataset data = examples(run, run.experiment());
    int count = shareCount(run);
    if (!run.mayMeasure()
        || data.access() == ExampleAccess.ABSENT
        || run.lacksServerData()
        || data.size() == 0
        || isTooLarge(run)) {
      return Optional.empty();
    }
    return StartingPoint.with(
        run.parts(),
        SEED,
        start -> {
          TrialCheck.refuseMistakes(asked, start);
          try (GradientProbe probe = new GradientProbe(run, start, count)) {
            return function.apply(probe);
          }
        });
  }

  private static Dataset examples(Choices run, Experiment experiment) {
    return run.mayReadData() ? experiment.train() : experiment.test();
  }

  private static List<int[]> shares(Choices run, Dataset data) {
    return run.shares(data).orElseGet(() -> List.of(IntStream.range(0, data.size()).toArray()));
  }

  private static List<BatchSampler> samplers(
      Dataset data, BatchOrder order, int count, List<int[]> shares) {
    return IntStream.range(0, count)
        .mapToObj(k -> {
          int[] rows = shares.get(k % shares.size());
          return new BatchSampler(data, rows, SEED.derive("batches", k), order);
        })
        .toList();
  }

  /** Returns the rows at the selected positions of a share, or else its first row. */
  private static int[] select(int[] share, IntPredicate selected) {
    return IntStream.range(0, Math.max(2, share.length))
        .filter(selected)
        .map(position -> share[position % share.length])
        .toArray();
  }

  private int workers() {
    return whole.size();
  }

  /** Returns a trial with no more workers than this process can keep the vectors of. */
  TrialRun affordable(TrialRun trial) {
    return trial.withAtMost((int) (MAX_VALUES / gradient.dimension()));
  }

  /**
   * Makes a trial on the rows that are not held out, and scores its last model.
   *
   * @throws DivergedException if its loss overflows
   */
  <T> T train(TrialRun trial, Function<Parameters, T> score) {
    return trial.train(start, training, score);
  }

  /** Measures the initial model on one batch of each share. */
  Measurement initial() {
    return ofInitial(model -> measure(model, whole, 1, 0));
  }

  /** Measures a model on the held-out rows, with at most some batches of each share. */
  Measurement score(Parameters model, int maxBatches) {
    return measure(model, heldOut, batches(maxBatches), 0);
  }

  /** Returns a model's held-out loss if each example has the label of another. */
  double lossWithWrongLabels(Parameters model, int maxBatches) {
    return measure(model, heldOut, batches(maxBatches), 1).loss();
  }

  /** Applies a function to the model that the run starts with. */
  <T> T ofInitial(Function<Parameters, T> function) {
    try (Parameters model = start.model()) {
      return function.apply(model);
    }
  }

  /** Returns how many independent examples a {@link #score} is worth. */
  long scoredExamples(int maxBatches) {
    long rows = Math.round(scored.stream().mapToDouble(HeldOutRows::worth).sum());
    return Math.min(rows, (long) batches(maxBatches) * workers() * batch.size());
  }

  private int batches(int maxBatches) {
    int needed = IntMath.divide(SCORED_EXAMPLES, workers() * batch.size(), RoundingMode.CEILING);
    return Math.max(1, Math.min(needed, maxBatches));
  }

  /** Computes a gradient, after moving the batch's labels on by some examples. */
  private double compute(
      Parameters model, List<BatchSampler> samplers, int worker, int step, int labelShift) {
    samplers.get(worker).fill(step, batch);
    Floats.rotate(batch.targets(), labelShift * batch.targets().length / batch.size());
    Seed seed = SEED.derive("step", step).derive("worker", worker);
    BatchGradient wanted = new BatchGradient(batch, new float[0], seed, gradient, new float[0]);
    return computer.gradients(model, List.of(wanted))[0];
  }

  private Measurement measure(
      Parameters model, List<BatchSampler> samplers, int batches, int labelShift) {
    double[] norms = new double[workers()];
    double[] losses = new double[norms.length];
    double[] active = new double[norms.length];
    for (int k = 0; k < norms.length; k++) {
      for (int step = 0; step < batches; step++) {
        losses[k] += compute(model, samplers, k, step, labelShift) / batches;
      }
      double[] sums = sumsOfGradient();
      norms[k] = Math.sqrt(sums[0]);
      active[k] = sums[1];
    }
    return new Measurement(median(norms), median(losses), median(active));
  }

  /** Returns the gradient's squared norm, and its number of nonzero values. */
  private double[] sumsOfGradient() {
    if (!gradient.space().isHeap()) {
      return gradient.space().totals(SUMS, new double[0], gradient);
    }
    float[] values = gradient.values();
    long active = IntStream.range(0, values.length).filter(j -> values[j] != 0).count();
    return new double[] {Vectors.squaredDistance(values, origin), (double) active};
  }

  /** NaN counts as infinite, so it is one outlier and does not spoil the median. */
  private static double median(double[] values) {
    Arrays.sort(values);
    double median = values[values.length / 2];
    return Double.isNaN(median) ? Double.POSITIVE_INFINITY : median;
  }

  @Override
  public void close() {
    Iterables.concat(whole, heldOut).forEach(BatchSampler::close);
    computer.close();
    gradient.space().give(gradient);
  }
}
