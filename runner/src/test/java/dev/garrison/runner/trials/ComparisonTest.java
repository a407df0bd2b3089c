package dev.garrison.runner.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.validation.Answers.Answer;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonTest {
  /** Seven sources have 40 rows each. The other model's error is 1 everywhere. */
  private static Comparison compare(IntToDoubleFunction usual, IntToLongFunction item) {
    RowSources sources =
        RowSources.of(IntStream.range(0, 280).mapToObj(row -> "s" + row / 40).toList());
    return Comparison.of(answers(usual), answers(row -> 1), sources, item, 2);
  }

  private static List<Answer> answers(IntToDoubleFunction error) {
    return IntStream.range(0, 280)
        .mapToObj(row -> new Answer(0, 0, error.applyAsDouble(row)))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(doubles = {2, 1e30, Double.POSITIVE_INFINITY, Double.NaN})
  void fSourcesCannotMakeTheOtherModelWinButOneMoreCan(double error) {
    assertEquals(new Comparison(120, 1, 1, 0), compare(row -> row < 80 ? error : 1, row -> row));
    assertTrue(compare(row -> row < 120 ? error : 1, row -> row).otherLeadsBy(2));
  }

  @Test
  void theRowsOfOneItemAreOneObservation() {
    // Three sources count. Half of each one's rows gain 1, and the others lose 0.5
    IntToDoubleFunction usual = row -> row % 2 == 0 ? 2 : 0.5;
    Comparison byRows = compare(usual, row -> row);
    assertEquals(0.75 / Math.sqrt(119), byRows.standardError(), 1e-12);
    assertTrue(byRows.otherLeadsBy(2));
    assertFalse(compare(usual, row -> row % 2).otherLeadsBy(2));
  }
}
