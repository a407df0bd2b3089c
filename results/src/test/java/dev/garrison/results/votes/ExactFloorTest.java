package dev.garrison.results.votes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import dev.garrison.experiments.schema.Label;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExactFloorTest {
  private static final Label LABEL = new Label.Classes("y", ImmutableList.of("a", "b", "c"));
  private static final int CLASSES = 3;
  private static final int ROWS = 20;

  private static VoteScores score(double[][] votes, int[] labels, int f) {
    VoteScores scores = new VoteScores(LABEL, votes[0].length, f);
    for (int row = 0; row < votes.length; row++) {
      scores.add(new Plurality(votes[row], CLASSES), labels[row]);
    }
    return scores;
  }

  /** Tries every ballot of the liars, given as a bit mask, and of the missing models. */
  private static boolean survives(double[] votes, int label, int liars, int model, int[] counts) {
    if (model == votes.length) {
      return Ints.indexOf(counts, Ints.max(counts)) == label;
    }
    boolean all = true;
    for (int vote = 0; vote < CLASSES && all; vote++) {
      if (lies(liars, model) || Double.isNaN(votes[model]) || votes[model] == vote) {
        counts[vote]++;
        all = survives(votes, label, liars, model + 1, counts);
        counts[vote]--;
      }
    }
    return all;
  }

  private static boolean lies(int liars, int model) {
    return (liars & (1 << model)) != 0;
  }

  /** Gives the liars' votes and the missing ones to the label's strongest rival. */
  private static double[] attack(double[] votes, int label, int liars) {
    int[] counts = new int[CLASSES];
    IntStream.range(0, votes.length)
        .filter(k -> !lies(liars, k) && votes[k] >= 0)
        .forEach(k -> counts[(int) votes[k]]++);
    counts[label] = -1;
    int rival = Ints.indexOf(counts, Ints.max(counts));
    return IntStream.range(0, votes.length)
        .mapToDouble(k -> lies(liars, k) || Double.isNaN(votes[k]) ? rival : votes[k])
        .toArray();
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "3, 0", "3, 1", "4, 1", "5, 2", "7, 2", "8, 3"})
  void theFloorAgreesWithBruteForceAndAnAttackReachesIt(int models, int f) {
    Random random = new Random(models);
    for (int table = 0; table < 40; table++) {
      int[] labels = random.ints(ROWS, 0, CLASSES).toArray();
      // Every second table has missing votes.
      int choices = CLASSES + table % 2;
      double[][] votes = new double[ROWS][];
      Arrays.setAll(
          votes,
          row ->
              IntStream.generate(
                      () -> random.nextInt(10) < 7 ? labels[row] : random.nextInt(choices))
                  .limit(models)
                  .mapToDouble(vote -> vote == CLASSES ? Double.NaN : vote)
                  .toArray());
      double enumerated = 1;
      double attacked = 1;
      for (int liars :
          IntStream.range(0, 1 << models).filter(set -> Integer.bitCount(set) == f).toArray()) {
        long safe =
            IntStream.range(0, ROWS)
                .filter(row -> survives(votes[row], labels[row], liars, 0, new int[CLASSES]))
                .count();
        enumerated = Math.min(enumerated, (double) safe / ROWS);
        double[][] forged = new double[ROWS][];
        Arrays.setAll(forged, row -> attack(votes[row], labels[row], liars));
        attacked =
            Math.min(attacked, score(forged, labels, 0).evaluation().accuracy().orElseThrow());
      }
      Map<String, Double> scores = score(votes, labels, f).certified();
      assertEquals(enumerated, scores.get(VoteScores.EXACT_FLOOR));
      assertEquals(enumerated, attacked);
      assertTrue(scores.get(VoteScores.ACCURACY) <= enumerated);
    }
  }

  @Test
  void aLiarCannotSpoilTheRowOnWhichItWasAlreadyWrong() {
    double[][] votes = {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}};
    Map<String, Double> scores = score(votes, new int[3], 1).certified();
    assertEquals(0, scores.get(VoteScores.ACCURACY));
    assertEquals(1.0 / 3, scores.get(VoteScores.EXACT_FLOOR));
  }

  @ParameterizedTest
  @CsvSource({
    "15, 5, true",
    "15, 6, false",
    "20, 4, true",
    "32, 3, true",
    "100, 2, true",
    "101, 2, false",
    "999, 400, false"
  })
  void tooManySetsLeaveOnlyTheCertifiedAccuracy(int models, int f, boolean exact) {
    Map<String, Double> scores = score(new double[1][models], new int[1], f).certified();
    assertEquals(exact, scores.containsKey(VoteScores.EXACT_FLOOR));
    assertEquals(1, scores.get(VoteScores.ACCURACY));
  }
}
