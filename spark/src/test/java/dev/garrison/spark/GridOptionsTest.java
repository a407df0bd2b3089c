package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GridOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "--model mlp --max-step 5, --max-step 9, --model mlp --max-step 9",
    "--max-step=5 --keep-best, --until-step 9, --keep-best --until-step 9",
    "--learning-rate 1 --evaluation-delta -1, --lr 2, --evaluation-delta -1 --lr 2",
    "--aggregator krum --aggregator-args m:2, --aggregator median, --aggregator median"
  })
  void aCellReplacesOnlyWhatItNames(String own, String cell, String expected) {
    assertEquals(
        expected, String.join(" ", GridOptions.merge(own.split(" ", -1), cell.split(" ", -1))));
  }
}
