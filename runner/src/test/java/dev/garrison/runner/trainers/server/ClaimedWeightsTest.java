package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Median;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Weights;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClaimedWeightsTest {
  @Test
  void aClaimOfATrillionCountsAsTheGreatestHonestOne() {
    long[] claims = {202, 196, 82, 134, 1_000_000_000_000L};
    int[] all = {0, 1, 2, 3, 4};
    assertArrayEquals(
        new long[] {202, 196, 82, 134, 202},
        ClaimedWeights.of(claims, 1_000_000, new Cohort(5, 1), all));
    assertArrayEquals(
        new long[] {150, 150, 82, 134, 150}, ClaimedWeights.of(claims, 150, new Cohort(5, 1), all));
  }

  @Test
  void noClaimsMakeTheRuleRefuseAStepOrFollowFSites() {
    for (int seed = 0; seed < 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Cohort cohort = new Cohort(random.nextInt(5, 10), 2);
      int[] answered = IntStream.range(0, random.nextInt(5, cohort.n() + 1)).toArray();
      long[] claims =
          IntStream.range(0, 9)
              .mapToLong(seat ->
                  seat >= answered.length && random.nextBoolean() ? 0 : 1L << random.nextInt(40))
              .toArray();
      float[][] rows =
          IntStream.of(answered)
              .mapToObj(seat -> new float[] {seat < 2 ? 100 : 1})
              .toArray(float[][]::new);
      float[] out = new float[1];
      new Median(cohort, Weights.of(ClaimedWeights.of(claims, Integer.MAX_VALUE, cohort, answered)))
          .aggregate(new Proposals(0, answered, rows), out);
      assertEquals(1, out[0], "seed " + seed);
    }
  }
}
