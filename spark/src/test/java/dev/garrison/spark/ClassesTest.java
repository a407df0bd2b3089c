package dev.garrison.spark;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClassesTest {
  private static Classes of(boolean numeric, String... outputs) {
    return Classes.of(
        Json.MAPPER.valueToTree(Map.of("label", Map.of("classes", outputs))), numeric);
  }

  @Test
  void smallLabelsAreTheirOwnPositionsEvenIfSomeNeverOccurred() {
    Classes classes = of(true, "10.0", "2.0", "1.0");
    assertEquals(List.of(10, 2, 1), classes.positions());
    assertEquals(11, classes.names().size());
    assertEquals(10, classes.predictions()[10]);
  }

  @Test
  void otherNumbersAreSortedByValueAndPredictedAsThemselves() {
    Classes classes = of(true, "1.0E7", "-1", "2");
    assertEquals(List.of(2, 0, 1), classes.positions());
    assertArrayEquals(new double[] {-1, 2, 1e7}, classes.predictions());
  }

  @Test
  void stringsAreSortedAndPredictedByPosition() {
    Classes classes = of(false, "yes", "7", "no");
    assertEquals(List.of("7", "no", "yes"), classes.names());
    assertEquals(List.of(2, 0, 1), classes.positions());
    assertArrayEquals(new double[] {0, 1, 2}, classes.predictions());
  }

  @Test
  void fractionsAreNoClasses() {
    String said = assertThrows(Refusal.class, () -> of(true, "0.0", "0.5")).getMessage();
    assertTrue(said.contains("got 0.5; take GarrisonRegressor"), said);
  }
}
