package dev.garrison.compare.advise;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.Rules;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CandidateTest {
  private static final int WORKERS = 7;
  private static final int LENGTH = 20;

  static List<Candidate> shortList() {
    return Candidate.shortList(1, Set.of("weighted", "soft", "balanced-training", "offset"));
  }

  /** A race may run out of time before the attack nan, so the list itself must withstand it. */
  @ParameterizedTest
  @MethodSource("shortList")
  void aHugeProposalWithOneNonFiniteValueStaysHarmless(Candidate defence) {
    Random random = new Random(1);
    for (float hostile : new float[] {Float.NaN, Float.POSITIVE_INFINITY}) {
      float[][] rows = new float[WORKERS][LENGTH];
      for (float[] row : rows) {
        for (int k = 0; k < LENGTH; k++) {
          row[k] = random.nextFloat(-1, 1);
        }
      }
      Arrays.fill(rows[0], 1e30f);
      rows[0][3] = hostile;

      float[] update =
          Rules.of(
                  defence.toString().replaceAll("(weighted|soft|balanced-training|offset) ", ""),
                  WORKERS,
                  1)
              .aggregate(rows);

      // The honest values lie in [-1, 1], and so must the update
      assertArrayEquals(new float[LENGTH], update, 1);
    }
  }
}
