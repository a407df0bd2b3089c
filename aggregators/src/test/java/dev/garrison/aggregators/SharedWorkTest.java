package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ObjectArrays;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import java.util.Arrays;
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
}
