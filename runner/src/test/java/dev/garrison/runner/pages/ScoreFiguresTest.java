package dev.garrison.runner.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.results.scores.Diagnostics;
import dev.garrison.results.scores.Ranking;
import dev.garrison.results.scores.Scores;
import dev.garrison.testing.NeedsFonts;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NeedsFonts
class ScoreFiguresTest {
  private static void assertTwoFigures(Diagnostics diagnostics) {
    Html page = new Html("");
    ScoreFigures.add(page, new Scores(2, "", Map.of(), List.of(), diagnostics));
    assertEquals(2, Pattern.compile("<img ").matcher(page.toString()).results().count());
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "-1e38, 1e38", "1e-40, 2e-40", "1e15, 1000000000000000.125"})
  void residualsOfAnyRangeAreDrawn(double least, double greatest) {
    assertTwoFigures(
        new Diagnostics(
            List.of(),
            List.of(),
            List.of(
                new Diagnostics.Residual(least, 0),
                new Diagnostics.Residual(greatest, least - greatest))));
  }

  @Test
  void classesMayShareAnOddName() {
    Ranking ranking =
        new Ranking("<b>\0&".repeat(20), 0.5, 0.5, 0.5, List.of(new Ranking.Threshold(1, 1, 0.5f)));
    assertTwoFigures(new Diagnostics(List.of(), List.of(ranking, ranking), List.of()));
  }
}
