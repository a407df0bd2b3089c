package dev.garrison.aggregators.kernels;

import static dev.garrison.aggregators.kernels.PanelKernels.ROWS;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Means of many large groups, as a product of the rows with a matrix of ones and zeros. One load of
 * a row then serves four sums. The bits are those of {@link RowMeans} where the mean is finite.
 * Immutable, any thread.
 */
final class MemberMatrix {
  /** Rows at a time, so that their tiles stay in the second-level cache. */
  private static final int ROUND = 192;

  /** The matrix pays if at least one of this many entries is 1. */
  private static final int SPARSEST = 3;

  private static final Queue<float[][]> IDLE = new ConcurrentLinkedQueue<>();

  private final PanelKernels kernels;
  private final float[][][] groups;
  private final float[][] rows;

  /** Rounds × fours of groups × what {@link PanelKernels#addMembers} takes. */
  private final float[][][] members;

  private MemberMatrix(
      PanelKernels kernels, float[][] order, float[][][] groups, BitSet[] places, BitSet used) {
    this.kernels = kernels;
    this.groups = groups;
    int[] kept = used.stream().toArray();
    this.rows = Arrays.stream(kept).mapToObj(i -> order[i]).toArray(float[][]::new);
    this.members =
        new float[ColumnBlocks.count(kept.length, ROUND)][ColumnBlocks.count(groups.length, ROWS)]
            [];
    for (int round = 0; round < members.length; round++) {
      for (int four = 0; four < members[round].length; four++) {
        float[] factors = new float[ROWS * Math.min(ROUND, kept.length - round * ROUND)];
        for (int k = 0; k < factors.length; k++) {
          factors[k] = places[group(four, k % ROWS)].get(kept[round * ROUND + k / ROWS]) ? 1 : 0;
        }
        members[round][four] = factors;
      }
    }
  }

  /**
   * Returns empty if the matrix gains nothing on this machine, or a group has another order.
   *
   * @param order all rows; one array may come several times
   */
  static Optional<MemberMatrix> of(float[][] order, float[][][] groups) {
    Optional<PanelKernels> kernels = PanelKernels.forRows(groups.length);
    if (kernels.isEmpty() || groups.length < kernels.get().minimumGroups()) {
      return Optional.empty();
    }
    BitSet[] places = new BitSet[groups.length];
    BitSet used = new BitSet();
    long ones = 0;
    for (int g = 0; g < groups.length; g++) {
      places[g] = places(order, groups[g]);
      if (places[g].cardinality() < groups[g].length) {
        return Optional.empty();
      }
      used.or(places[g]);
      ones += groups[g].length;
    }
    return ones * SPARSEST < (long) used.cardinality() * groups.length
        ? Optional.empty()
        : Optional.of(new MemberMatrix(kernels.get(), order, groups, places, used));
  }

  /** Where the group's rows come one after the other, as far as they do. */
  private static BitSet places(float[][] order, float[][] group) {
    BitSet places = new BitSet(order.length);
    for (int i = 0, found = 0; i < order.length && found < group.length; i++) {
      if (order[i] == group[found]) {
        places.set(i);
        found++;
      }
    }
    return places;
  }

  /** The last group fills its four up. */
  private int group(int four, int slot) {
    return Math.min(groups.length - 1, four * ROWS + slot);
  }

  /**
   * Whether to use the matrix for the {@link MixingTiles#PART} columns at {@code from}. Intel's
   * processors multiply subnormal numbers a hundred times slower than they add them.
   */
  boolean isFast(int from) {
    return Arrays.stream(rows).noneMatch(row -> kernels.hasTiny(row, from, MixingTiles.PART));
  }

  /**
   * Writes {@link MixingTiles#PART} columns of each mean. A row that is not finite may make all
   * means NaN.
   */
  void means(int from, float[][] out, int at) {
    for (int g = 0; g < groups.length; g++) {
      Arrays.fill(out[g], at, at + MixingTiles.PART, -0f);
    }
    float[][] taken = IDLE.poll();
    float[][] tiles =
        taken != null
            ? taken
            : new float[MixingTiles.PART / kernels.columns()][ROUND * kernels.columns()];
    for (int round = 0; round < members.length; round++) {
      for (int i = round * ROUND; i < Math.min(rows.length, (round + 1) * ROUND); i++) {
        kernels.spread(rows[i], from, tiles, i % ROUND);
      }
      add(tiles, members[round], out, at);
    }
    IDLE.offer(tiles);
    for (int g = 0; g < groups.length; g++) {
      if (kernels.hasNegativeZero(groups[g][0], from, MixingTiles.PART)) {
        restoreSigns(groups[g], from, out[g], at);
      }
      RowMeans.divide(out[g], at, at + MixingTiles.PART, groups[g].length);
    }
  }

  private void add(float[][] tiles, float[][] fours, float[][] out, int at) {
    float[][] sums = new float[ROWS][];
    for (int four = 0; four < fours.length; four++) {
      for (int slot = 0; slot < ROWS; slot++) {
        sums[slot] = out[group(four, slot)];
      }
      for (int t = 0; t < tiles.length; t++) {
        kernels.addMembers(tiles[t], fours[four], sums, at + t * kernels.columns());
      }
    }
  }

  /** A sum is −0 if all its terms are. A product with a row of another group loses that sign. */
  private static void restoreSigns(float[][] group, int from, float[] sums, int at) {
    for (int k = 0; k < MixingTiles.PART; k++) {
      if (sums[at + k] == 0) {
        int i = 0;
        while (i < group.length && Float.compare(group[i][from + k], -0f) == 0) {
          i++;
        }
        sums[at + k] = i == group.length ? -0f : 0f;
      }
    }
  }
}
