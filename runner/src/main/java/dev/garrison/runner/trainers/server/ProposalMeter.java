package dev.garrison.runner.trainers.server;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.SignRow;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.Term;
import dev.garrison.results.records.ProposalStats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Compares a step's proposals with its aggregate, in double precision, which no finite row
 * overflows. Short rows take scalar loops, which run too seldom for the JVM to compile vector code
 * in time.
 */
final class ProposalMeter {
  /** Fewer values are read faster than another thread wakes. */
  static final int VALUES_PER_THREAD = 1 << 16;

  /** Rows of this length repay the compilation of vector code within a few steps. */
  static final int LONG_ROW = 1 << 21;

  /** By the number of rows. */
  private static final Map<Integer, Formula> FORMULAS = new ConcurrentHashMap<>();

  private record Sums(double squared, double product) {}

  private ProposalMeter() {}

  /**
   * The statistics of each row, in order.
   *
   * @param aggregate of length d; its values count only if {@code applied}
   * @param influence of each row, as a multiple of its weight in the average
   * @param workers their number; a worker with several rows has ids that differ by it
   */
  static List<ProposalStats> measure(
      Proposals proposals,
      Row aggregate,
      boolean applied,
      IntToDoubleFunction influence,
      int workers) {
    Sums[] sums = new Sums[proposals.count()];
    double squaredAggregate = sum(proposals, aggregate, sums);
    double ofAggregate = applied ? squaredAggregate : Double.NaN;
    double[] finite =
        Arrays.stream(sums).mapToDouble(Sums::squared).filter(Double::isFinite).toArray();
    Arrays.sort(finite);
    float median = finite.length < 3 ? Float.NaN : root(finite[finite.length / 2]);
    long step = proposals.step() + 1;
    List<ProposalStats> all = new ArrayList<>();
    for (int i = 0; i < sums.length; i++) {
      double squared = sums[i].squared();
      boolean compared = Double.isFinite(squared + ofAggregate);
      double lengths = Math.sqrt(squared * ofAggregate);
      float cosine = lengths == 0 ? 0 : (float) (sums[i].product() / lengths);
      float weight = compared ? (float) influence.applyAsDouble(i) : Float.NaN;
      all.add(
          new ProposalStats(
              proposals.worker(i) % workers,
              step,
              step,
              1,
              Double.isFinite(squared) ? 0 : 1,
              compared ? 1 : 0,
              root(squared),
              root(squared),
              median,
              root(squared + ofAggregate - 2 * sums[i].product()),
              compared ? cosine : Float.NaN,
              weight,
              weight));
    }
    return all;
  }

  /**
   * Each row's weight in a rule's result, divided by its weight in the average; NaN if undefined.
   */
  static IntToDoubleFunction influence(Proposals proposals, Aggregator rule, Weights weights) {
    Optional<double[]> shares = proposals.influence(rule);
    double kept = proposals.keptShare(rule);
    long total =
        IntStream.range(0, proposals.count()).map(proposals::worker).mapToLong(weights::of).sum();
    return i ->
        shares.isEmpty()
            ? Double.NaN
            : kept * shares.get()[i] * total / weights.of(proposals.worker(i));
  }

  private static float root(double squared) {
    return Double.isFinite(squared)
        ? Vectors.saturated(Math.sqrt(Math.max(0, squared)))
        : Float.NaN;
  }

  /** Fills in each row's sums, and returns the aggregate's squared norm. */
  private static double sum(Proposals proposals, Row aggregate, Sums[] sums) {
    if (!aggregate.space().isHeap()) {
      return sumOnDevice(proposals, aggregate, sums);
    }
    return aggregate.dimension() >= LONG_ROW && proposals.signs().isEmpty()
        ? sumInOnePass(proposals, aggregate.values(), sums)
        : sumRowByRow(proposals, aggregate.values(), sums);
  }

  private static double sumOnDevice(Proposals proposals, Row aggregate, Sums[] sums) {
    Formula formula = FORMULAS.computeIfAbsent(sums.length, ProposalMeter::formula);
    double[] totals =
        aggregate
            .space()
            .totals(formula, new double[0], ObjectArrays.concat(proposals.handles(), aggregate));
    Arrays.setAll(sums, i -> new Sums(totals[2 * i], totals[2 * i + 1]));
    return totals[2 * sums.length];
  }

  /**
   * For some rows and then the aggregate: the terms of each row's sums, and the aggregate's square.
   */
  private static Formula formula(int rows) {
    Term aggregate = Term.row(rows).wide();
    List<Term> results = new ArrayList<>();
    for (Term row : Term.rows(rows)) {
      results.add(row.wide().squared());
      results.add(row.wide().times(aggregate));
    }
    results.add(aggregate.squared());
    return Formula.of(results);
  }

  private static double sumRowByRow(Proposals proposals, float[] aggregate, Sums[] sums) {
    Optional<SignRow[]> signs = proposals.signs();
    ColumnBlocks.forEach(
        sums.length,
        1 + VALUES_PER_THREAD / (aggregate.length + 1),
        (from, to, block) -> {
          for (int i = from; i < to; i++) {
            sums[i] =
                signs.isPresent()
                    ? sums(signs.get()[i], aggregate)
                    : sums(proposals.row(i), aggregate);
          }
        });
    return sums(aggregate, aggregate).squared();
  }

  /** The same with vector code, which reads the aggregate only once. */
  private static double sumInOnePass(Proposals proposals, float[] aggregate, Sums[] sums) {
    ReferenceProducts products = new ReferenceProducts();
    products.compute(
        IntStream.range(0, sums.length).mapToObj(proposals::row).toArray(float[][]::new),
        aggregate);
    Arrays.setAll(sums, i -> new Sums(products.squared(i), products.product(i)));
    return products.squaredReference();
  }

  private static Sums sums(float[] row, float[] aggregate) {
    double squared = 0;
    double product = 0;
    int c = 0;
    // Four terms at a time, since each addition to a sum waits for the one before
    for (; c < row.length - 3; c += 4) {
      double first = row[c];
      double second = row[c + 1];
      double third = row[c + 2];
      double fourth = row[c + 3];
      squared += (first * first + second * second) + (third * third + fourth * fourth);
      product +=
          (first * aggregate[c] + second * aggregate[c + 1])
              + (third * aggregate[c + 2] + fourth * aggregate[c + 3]);
    }
    for (; c < row.length; c++) {
      double value = row[c];
      squared += value * value;
      product += value * aggregate[c];
    }
    return new Sums(squared, product);
  }

  private static Sums sums(SignRow row, float[] aggregate) {
    long[] negatives = row.negatives();
    long[] silent = row.silent();
    double product = 0;
    for (int c = 0; c < aggregate.length; c++) {
      long sign =
          1 - 2 * ((negatives[c / Long.SIZE] >>> c) & 1) - ((silent[c / Long.SIZE] >>> c) & 1);
      product += (double) sign * aggregate[c];
    }
    return new Sums((double) (row.dimension() - row.countSilent()), product);
  }
}
