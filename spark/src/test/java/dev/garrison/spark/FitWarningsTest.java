package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FitWarningsTest {
  @Test
  void whatHoldsForEachShardIsSaidOnce() {
    FitWarnings warnings = new FitWarnings();
    warnings.add("sample.rows: column x has 3 outliers");
    assertEquals(Optional.empty(), warnings.add("worker-1.rows: column x has 12 outliers"));
    warnings.add("worker-1.rows: column y has 12 outliers");
    assertEquals(
        List.of(
            "in a part of the table, column x has 3 outliers",
            "in a part of the table, column y has 12 outliers"),
        warnings.all());
  }
}
