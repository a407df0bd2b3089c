package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShortDecimalsTest {
  @Test
  @Tag("gate")
  void givesTheBitsOfJavasParser() {
    Random random = new Random(1);
    int read = 0;
    for (int k = 0; k < 200_000; k++) {
      StringBuilder text = new StringBuilder("0".repeat(random.nextInt(3) * random.nextInt(6)));
      random.ints(1 + random.nextInt(20), 0, 10).forEach(text::append);
      text.insert(random.nextInt(text.length() + 1), random.nextInt(4) > 0 ? "." : "");
      String cell = (random.nextBoolean() ? "-" : "") + text;
      assertEquals(Double.parseDouble(cell), Numbers.plain(cell), cell);
      read += Double.isNaN(ShortDecimals.parse(cell)) ? 0 : 1;
    }
    assertTrue(read > 100_000, "read " + read);
  }

  @Test
  void keepsTheSignOfZeroAndTheLargestExactNumber() {
    assertEquals(-0.0, ShortDecimals.parse("-0.00"));
    assertEquals(0x1p53, ShortDecimals.parse("9007199254740992"));
  }

  @Test
  void leavesAllElseToTheGeneralParser() {
    for (String cell :
        List.of("", "-", ".", "-.", "1.2.3", "1e3", "+1", "--1", "1-", " 1", "9007199254740993")) {
      assertEquals(Double.NaN, ShortDecimals.parse(cell), cell);
    }
  }
}
