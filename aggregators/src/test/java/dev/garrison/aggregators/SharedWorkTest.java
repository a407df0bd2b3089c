package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that is saved changes no bit. */
class SharedWorkTest {
  private static final int D = 9001;

  @ParameterizedTest
  @ValueSource(strings = {"median", "trimmed-mean"})
  void mixingInCacheGivesWhatMixingFirstGives(String rule) {
    for (float[] hostile : AggregatorContract.hostileRows(D).values()) {
      float[][] rows = Rows.random(1, 20, D);
      Arrays.fill(rows, 5, 8, hostile);
      assertArrayEquals(
          Rules.of(rule, 20, 4).aggregate(new Nnm(new Cohort(20, 4)).apply(Proposals.of(rows))),
          Rules.of("nnm " + rule, 20, 4).aggregate(rows));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"median", "trimmed-mean", "phocas", "mean-around-median"})
  @Tag("gate")
  void sortingSumsGivesWhatSortingMeansGives(String rule) {
    for (int n : new int[] {7, 12, 15, 18, 21, 39}) {
      float[][] rows = Rows.random(n, n, D);
      for (int i = 0; i < n; i++) {
        for (int c = 0; c < 100; c++) {
          // Sums that differ, but whose means are the same or zeros of either sign
          rows[i][c] = Math.round(2 * rows[i][c]) * Float.MIN_VALUE;
        }
        rows[i][100] = -0f;
        // Only the sums of some groups overflow
        rows[i][1000] = i % 3 == 0 ? Float.MAX_VALUE / (n / 4f) : 0;
      }
      float[][] withoutOverflow = copies(rows);
      Arrays.stream(withoutOverflow).forEach(row -> row[1000] = 0);
      Aggregator fused = Rules.of("nnm " + rule, n, n / 5);
      for (float[][] given : List.of(rows, withoutOverflow)) {
        Proposals mixed = new Nnm(new Cohort(n, n / 5)).apply(Proposals.of(given));
        assertArrayEquals(
            Rules.of(rule, n, n / 5).aggregate(mixed), fused.aggregate(given), "seed " + n);
      }
    }
  }

  @Test
  void keptDistancesAreThoseMeasuredAnew() {
    float[][] rows = Rows.random(2, 7, D);
    rows[5] = rows[2];
    PairwiseDistances kept = new PairwiseDistances();
    PairwiseDistances anew = new PairwiseDistances();
    for (float[] hostile : AggregatorContract.hostileRows(D).values()) {
      for (float[] tried : ObjectArrays.concat(Rows.random(3, 2, D), hostile)) {
        System.arraycopy(tried, 0, rows[2], 0, D);
        kept.compute(rows, this, rows[2], 0, rows[2].length);
        anew.compute(rows);
        for (int pair = 0; pair < 49; pair++) {
          assertEquals(anew.squared(pair / 7, pair % 7), kept.squared(pair / 7, pair % 7));
        }
        assertEquals(anew.isFinite(2), kept.isFinite(2));
      }
      kept.compute(Rows.random(4, 7, D));
    }
  }

  @Test
  void aPipelineSelectsWhatItAggregatesAndSkipsTheSameSteps() {
    float[][] rows = Rows.random(3, 9, 40);
    Proposals aggregated = Proposals.of(rows);
    Proposals selected = Proposals.of(rows);
    float[] out = new float[40];
    Rules.of("clipping multi-krum", 9, 2).aggregate(aggregated, out);
    Rules.of("clipping multi-krum", 9, 2).select(selected, out);
    assertEquals(4, selected.excludedWorkers().length);
    assertArrayEquals(aggregated.excludedWorkers(), selected.excludedWorkers());
    // Four rows are enough for the mixing, but not for the rule behind it
    Aggregator fused = Rules.of("nnm median", 9, 2);
    Proposals few = Proposals.of(Arrays.copyOf(rows, 4));
    assertThrows(NotEnoughProposalsException.class, () -> fused.select(few, out));
  }

  @ParameterizedTest
  @ValueSource(strings = {"median", "trimmed-mean"})
  @Tag("gate")
  void equalMeansGiveWhatSortingThemAllGives(String rule) {
    // Far rows leave the others with one mean. Their number passes the margins of both rules.
    for (int far = 1; far <= 10; far += Tier.choose(3, 1)) {
      for (int f : new int[] {far - 1, Math.min(9, far)}) {
        for (float scale : new float[] {1, 1e36f}) {
          float[][] rows = Rows.random(far, 20, D);
          for (int i = 0; i < rows.length; i++) {
            for (int k = 0; k < D; k++) {
              rows[i][k] = scale * (rows[i][k] + (i < far ? 100 + 10 * i : 50));
            }
          }
          Proposals mixed = new Nnm(new Cohort(20, f)).apply(Proposals.of(rows));
          assertArrayEquals(
              Rules.of(rule, 20, f).aggregate(copies(mixed.rows())),
              Rules.of("nnm " + rule, 20, f).aggregate(rows),
              far + " far rows, f = " + f + ", scale " + scale);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "clipping,threshold:120 multi-krum",
        "clipping,threshold:20 nnm trimmed-mean",
        "clipping,threshold:120 nnm rfa,start:zero",
        "clipping,threshold:200 clipping,threshold:120 krum",
        "arc nnm median",
        "arc multi-krum",
        "nnm clipping,threshold:20 rfa,start:mean",
        "rfa",
        "cge"
      })
  @Tag("gate")
  void aRehearsalGivesWhatANewDefenceGives(String defence) {
    List<float[]> tries = new ArrayList<>();
    for (float size : new float[] {0.1f, 0.5f, 1, 40, 0.2f, 0.3f, 1.1f, 50, 60, 0}) {
      float[] row = Rows.random(tries.size(), 1, D)[0];
      Vectors.scale(size, row, row, 0, D);
      tries.add(row);
    }
    for (float[] hostile : AggregatorContract.hostileRows(D).values()) {
      tries.addAll(List.of(hostile, tries.get(0), tries.get(1)));
    }
    Aggregator rehearsed = Rules.of(defence, 11, 3);
    for (int[] columns : new int[][] {{0, D}, {4100, 8000}}) {
      float[][] rows = Rows.random(20 + columns[0], 11, D);
      rows[4] = rows[1];
      rows[9] = rows[1];
      Proposals same = Proposals.of(rows);
      same.changesOnly(rows[1], columns[0], columns[1]);
      float[] out = new float[D];
      float[] expected = new float[D];
      for (int k = 0; k < tries.size(); k++) {
        System.arraycopy(tries.get(k), columns[0], rows[1], columns[0], columns[1] - columns[0]);
        same.clearExcluded();
        rehearsed.aggregate(same, out);
        Proposals anew = Proposals.of(copies(rows));
        Rules.of(defence, 11, 3).aggregate(anew, expected);
        String where = "try " + k + " from column " + columns[0];
        assertArrayEquals(expected, out, where);
        assertArrayEquals(anew.excludedWorkers(), same.excludedWorkers(), where);
      }
    }
  }

  @Test
  void clippingPassesThePromiseOnAndLeavesTheOtherRowsAlone() {
    float[][] rows = {{0, 4}, {1, 0}, null};
    rows[2] = rows[1];
    Proposals same = Proposals.of(rows);
    same.changesOnly(rows[1], 0, 1);
    Clipping clipping = new Clipping(2);
    Proposals clipped = clipping.apply(same);
    assertEquals(new Proposals.Change(clipped.row(1), 0, 1), clipped.change().orElseThrow());
    // Against the promise, to see that the row is not read again
    rows[0][0] = 3;
    rows[1][0] = 8;
    assertSame(clipped, clipping.apply(same));
    assertArrayEquals(new float[][] {{0, 2}, {2, 0}, {2, 0}}, clipped.rows());
    assertSame(clipped.row(1), clipped.row(2));
    assertEquals(new Proposals.Change(clipped.row(1), 0, 2), clipped.change().orElseThrow());
  }

  private static float[][] copies(float[][] rows) {
    return Arrays.stream(rows).map(float[]::clone).toArray(float[][]::new);
  }
}
