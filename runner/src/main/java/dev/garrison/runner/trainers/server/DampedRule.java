package dev.garrison.runner.trainers.server;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.runner.config.Arrivals;
import java.util.stream.IntStream;

/**
 * Scales a rule's aggregate by the mean staleness weight of the rows that it kept. Scaling the rows
 * instead would make stale ones short, and short rows look central to a robust rule.
 */
record DampedRule(Aggregator rule, Arrivals arrivals, WorkerPool pool) implements Aggregator {
  @Override
  public void aggregate(Proposals proposals, float[] out) {
    RuleCalls.aggregate(rule, proposals, out);
    int[] excluded = proposals.excludedWorkers();
    double weight =
        IntStream.range(0, proposals.count())
            .map(proposals::worker)
            .filter(worker -> !Ints.contains(excluded, worker))
            .mapToDouble(worker -> arrivals.weight(pool.staleness(worker)))
            .average()
            .orElse(1);
    Vectors.scale((float) weight, out, out, 0, out.length);
  }
}
