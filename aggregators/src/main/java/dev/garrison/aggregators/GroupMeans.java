package dev.garrison.aggregators;

import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.aggregators.space.ColumnFormulas;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import java.util.Arrays;

/** The means of groups of rows, in rows that are reused. One call at a time. */
final class GroupMeans {
  private final OwnRows own = new OwnRows();

  /**
   * Averages the finite values of each group. A mean carries the id of its group's first worker.
   *
   * @param groups indices of rows, increasing within a group and from one first index to the next
   * @return valid until the next call
   */
  Proposals of(Proposals proposals, int[][] groups) {
    Row[] rows = proposals.handles();
    Row[] means = own.first(groups.length, rows[0]);
    if (proposals.space().isHeap()) {
      averageOnHeap(RowGroups.rows(proposals.rows(), groups), Row.valuesOf(means));
    } else {
      for (int g = 0; g < groups.length; g++) {
        Row[] members = members(rows, groups[g]);
        proposals
            .space()
            .evaluate(ColumnFormulas.finiteMean(members.length), new double[0], members, means[g]);
      }
    }
    int[] workers = Arrays.stream(groups).mapToInt(group -> proposals.worker(group[0])).toArray();
    return Proposals.ofRows(proposals.step(), workers, means)
        .madeOf(proposals, weights -> Influence.throughMeans(rows, groups, weights));
  }

  private static void averageOnHeap(float[][][] groups, float[][] means) {
    ColumnBlocks.forEach(
        means[0].length,
        (from, to, block) -> {
          for (int g = 0; g < means.length; g++) {
            RowMeans.meanOfFinite(groups[g], from, to, Float.NaN, means[g]);
          }
        });
  }

  /**
   * Averages groups of finite rows, each in its own order. The means are valid until the next call.
   */
  Row[] ofFiniteRows(Row[] rows, int[][] groups) {
    Row[] means = own.first(groups.length, rows[0]);
    for (int g = 0; g < groups.length; g++) {
      rows[0].space().mean(members(rows, groups[g]), means[g]);
    }
    return means;
  }

  private static Row[] members(Row[] rows, int[] group) {
    return Arrays.stream(group).mapToObj(i -> rows[i]).toArray(Row[]::new);
  }
}
