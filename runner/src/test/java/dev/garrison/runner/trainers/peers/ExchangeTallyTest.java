package dev.garrison.runner.trainers.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExchangeTallyTest {
  @ParameterizedTest
  @CsvSource({
    "20, 0, false, false",
    "20, 8, false, false",
    "20, 9, false, true",
    "0, 1, false, true",
    "20, 20, true, false",
    "20, 21, true, true"
  })
  void onlyALongEndWithoutNeighboursDegradesARun(
      int together, int alone, boolean late, boolean degraded) {
    ExchangeTally tally = new ExchangeTally();
    for (int round = 0; round < together + alone; round++) {
      tally.note(0, List.of(), round >= together);
    }
    assertEquals(degraded, tally.degradation(late).isPresent());
  }
}
