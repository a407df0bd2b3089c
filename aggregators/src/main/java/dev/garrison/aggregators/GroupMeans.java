package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowMeans;
import java.util.Arrays;

/** The means of groups of rows, in arrays that are reused. One call at a time. */
final class GroupMeans {
  private float[][] own = {};

  /**
   * Averages the finite values of each group. A mean carries the id of its group's first worker.
   *
   * @param groups indices of rows, increasing within a group and from one first index to the next
   * @return valid until the next call
   */
  Proposals of(Proposals proposals, int[][] groups) {
    float[][][] rows = RowGroups.rows(proposals.rows(), groups);
    if (own.length < groups.length || own[0].length != proposals.dimension()) {
      own = new float[groups.length][proposals.dimension()];
    }
    float[][] means = Arrays.copyOf(own, groups.length);
    ColumnBlocks.forEach(
        proposals.dimension(),
        (from, to, block) -> {
          for (int g = 0; g < means.length; g++) {
            RowMeans.meanOfFinite(rows[g], from, to, Float.NaN, means[g]);
          }
        });
    int[] workers = Arrays.stream(groups).mapToInt(group -> proposals.worker(group[0])).toArray();
    return new Proposals(proposals.step(), workers, means)
        .madeOf(proposals, weights -> Influence.throughMeans(proposals.rows(), rows, weights));
  }
}
