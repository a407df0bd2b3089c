package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import dev.garrison.runner.recommendation.RateLadder.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateLadderTest {
  /**
   * Takes the losses of the rungs −4 to 4, of which the outer ones go on beyond; x is infinite.
   * Half a rung more changes nothing. The margin is 0.1, and a model has learnt if its loss is
   * below 1.9.
   */
  private static DoubleFunction<Score> trials(String losses) {
    List<Double> byRung =
        Splitter.on(' ')
            .splitToStream(losses.replace("x", "Infinity"))
            .map(Double::valueOf)
            .toList();
    return rung -> {
      double loss = byRung.get(Ints.constrainToRange((int) Math.floor(rung) + 4, 0, 8));
      return Double.isInfinite(loss) ? Score.RUINED : new Score(loss, 0.1, loss < 1.9);
    };
  }

  @ParameterizedTest
  @CsvSource({
    "a small gain does not count, 2 2 2 0.95 1 0.95 2 2 2, 0",
    "nothing learns, 2 2 2 2 2 2 2 2 2, 0",
    "everything diverges, x x x x x x x x x, 0",
    "several high rates are equally useless, 1.5 1 2 2 2 2 2 2 2, -3",
    "small gains add up, 2 2 2 2 2 1.95 1.5 1 9, 3",
    "a gain behind a clear loss is chance, 2 2 2 2 1 2 0 0 0, 0",
    "the lower of two good rates is safer, 2 2 2 2 1.5 1 0.97 2 2, 1",
    "dead nets are left behind, 2 1.5 1 x x x x x x, -2"
  })
  void leavesTheFirstGuessOnlyForAClearlyBetterRung(String reason, String losses, int expected) {
    assertEquals(expected, new RateLadder(trials(losses), trials(losses)).search(0), reason);
  }

  @ParameterizedTest
  @CsvSource({
    "both gain, 2 2 2 2 1 0.5 2 2 2, 2 2 2 2 1.2 0.8 2 2 2, 1",
    "only the clean run gains, 2 2 2 2 1 0.5 2 2 2, 2 2 2 2 1.2 1.15 2 2 2, 0",
    "only the attacked run gains, 2 2 2 2 1 1.15 2 2 2, 2 2 2 2 1.2 0.8 2 2 2, 0",
    "the attack only slows the start, 2 2 2 2 1 0.9 2 2 2, 2 2 2 2 1.5 1.2 2 2 2, 0",
    "the attack wins at every rate, 2 2 1.8 1.5 1 2 2 2 2, 2 3 4 5 6 7 8 9 9, 0",
    "the attack upsets the edge, 1.8 1.2 1 x x x x x x, 1.8 1.3 5 x x x x x x, -3",
    "the attack costs one rung, 1.8 1.5 1.2 1 x x x x x, 2 3 4 5 x x x x x, -2"
  })
  void judgesByTheWorseOfTwoTrials(String reason, String clean, String attacked, int expected) {
    assertEquals(expected, new RateLadder(trials(clean), trials(attacked)).search(0), reason);
  }

  @ParameterizedTest
  @CsvSource({
    "both gain, 0.9, 0.95, 1.2, 0.5",
    "the gain under attack may be noise, 0.9, 0.95, 1.45, 0",
    "honest workers lose, 0.9, 1.05, 1.2, 0",
    "honest workers want no higher rung, 1.1, 0.95, 1.2, 0"
  })
  void takesHalfARungThatClearlyGainsWhereTheAttackForbidsAWholeOne(
      String reason, double cleanAbove, double cleanHalf, double attackedHalf, double expected) {
    DoubleFunction<Score> clean = withHalf("2 2 2 2 1 " + cleanAbove + " 2 2 2", 0.5, cleanHalf);
    DoubleFunction<Score> attacked = withHalf("2 2 2 2 1.5 3 3 3 3", 0.5, attackedHalf);

    assertEquals(expected, new RateLadder(clean, attacked).search(0), reason);
  }

  @ParameterizedTest
  @CsvSource({"0.65, 1.5", "0.85, 1"})
  void aRaisedRateRisesHalfARungMoreOnlyIfThatGainsUnderAttack(double attacked, double expected) {
    RateLadder ladder =
        new RateLadder(
            withHalf("2 2 2 2 1.6 0.7 0.5 2 2", 1.5, 0.55),
            withHalf("2 2 2 2 1.8 0.8 0.9 2 2", 1.5, attacked));

    assertEquals(expected, ladder.search(0));
  }

  @ParameterizedTest
  @CsvSource({
    "the lower rung ties, 2 2 1.5 1.04 1 x x x x, -0.5",
    "all lower rungs tie, 1 1 1 1 1 x x x x, -0.5",
    "the start learns more, 2 2 1.5 1.06 1 x x x x, 0",
    "the lower rung learns nothing, 2 2 2 2 2 x x x x, 0",
    "the start has room, 2 2 1.5 1 1 1.2 x x x, 0"
  })
  void aStartOnTheEdgeOfRuinGivesUpHalfARung(String reason, String losses, double expected) {
    assertEquals(expected, new RateLadder(trials(losses), trials(losses)).search(0), reason);
  }

  private static DoubleFunction<Score> withHalf(String losses, double half, double loss) {
    return rung -> rung == half ? new Score(loss, 0.1, true) : trials(losses).apply(rung);
  }

  /** The tolerance allows for the rounding of a power. */
  @ParameterizedTest
  @CsvSource({"-3, 0.0009", "-0.5, 0.3", "0, 1", "0.5, 3", "1, 9", "1.5, 30"})
  void halfARungIsTheGeometricMeanOfItsNeighbours(double rung, double square) {
    assertEquals(Math.sqrt(square), RateLadder.factor(rung), 1e-12);
  }

  @Test
  void aGoodGuessCostsThreeTrials() {
    List<Double> tried = new ArrayList<>();
    DoubleFunction<Score> counted =
        rung -> {
          tried.add(rung);
          return trials("2 2 2 1.5 1 1.5 2 2 2").apply(rung);
        };

    new RateLadder(counted, counted).search(0);

    assertEquals(List.of(0.0, 1.0, -1.0), tried);
  }
}
