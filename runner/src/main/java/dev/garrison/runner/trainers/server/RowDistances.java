package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.results.records.ProposalStats;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Set;

/**
 * Distances of a step's proposals to the aggregate, by TensorBoard tag. They are summarized for all
 * honest and for all Byzantine workers, so that their number does not depend on the number of
 * workers. Immutable.
 *
 * @param local workers that a local attack is in
 */
record RowDistances(Set<Integer> local) {
  /**
   * The distances of a step that was not skipped.
   *
   * @param measured of each of its proposals, or empty
   */
  ImmutableMap<String, Float> of(Step step, List<ProposalStats> measured) {
    DoubleSummaryStatistics honest = new DoubleSummaryStatistics();
    DoubleSummaryStatistics attacked = new DoubleSummaryStatistics();
    List<WorkerResult> answers = step.answers();
    double[] distances =
        step.aggregate().space().isHeap() ? onHeap(step, measured) : onDevice(step);
    for (int i = 0; i < distances.length; i++) {
      WorkerResult answer = answers.get(i);
      (step.honest().contains(answer) && !local.contains(answer.worker()) ? honest : attacked)
          .accept(distances[i]);
    }
    ImmutableMap.Builder<String, Float> values = ImmutableMap.builder();
    add(values, "honest", honest);
    add(values, "byzantine", attacked);
    return values.buildOrThrow();
  }

  private static double[] onDevice(Step step) {
    Row aggregate = step.aggregate();
    double[] squared = aggregate.space().squaredDistances(step.proposals().handles(), aggregate);
    return Arrays.stream(squared).map(Math::sqrt).toArray();
  }

  private static double[] onHeap(Step step, List<ProposalStats> measured) {
    Proposals all = step.proposals();
    float[] aggregate = step.aggregate().values();
    double[] distances = new double[all.count()];
    ColumnBlocks.forEach(
        distances.length,
        // Packed rows are unpacked one at a time, which bounds the memory
        all.signs().isPresent()
            ? distances.length
            : 1 + ProposalMeter.VALUES_PER_THREAD / (aggregate.length + 1),
        (from, to, block) -> {
          for (int i = from; i < to; i++) {
            distances[i] = distance(step.answers().get(i).row(), all, aggregate, measured);
          }
        });
    return distances;
  }

  /** A long row is not read from memory again if it has been measured. */
  @SuppressWarnings("ReferenceEquality")
  static double distance(
      float[] row, Proposals all, float[] aggregate, List<ProposalStats> measured) {
    if (row.length >= ProposalMeter.LONG_ROW && all.signs().isEmpty()) {
      for (int i = 0; i < measured.size(); i++) {
        if (all.row(i) == row && Float.isFinite(measured.get(i).distance())) {
          return measured.get(i).distance();
        }
      }
    }
    return Math.sqrt(Vectors.squaredDistance(row, aggregate));
  }

  private static void add(
      ImmutableMap.Builder<String, Float> values, String who, DoubleSummaryStatistics distances) {
    if (distances.getCount() > 0) {
      String tag = "distance-to-aggregate/" + who;
      values.put(tag + "-least", (float) distances.getMin());
      values.put(tag + "-mean", (float) distances.getAverage());
      values.put(tag + "-greatest", (float) distances.getMax());
    }
  }
}
