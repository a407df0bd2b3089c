package dev.garrison.runner.training;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class BarLineTest {
  private final BarLine line = new BarLine(0, 300);

  @Test
  void showsEverythingWhereThereIsRoom() {
    assertEquals(
        "[##########...........] step 150/300  loss 0.1235  top1-X-acc 0.9731  0:05 left  30.0 steps/s",
        line.text(150, 30, 0.12345, "top1-X-acc 0.9731", 93));
  }

  @Test
  void leavesOutWhatDoesNotFitAndNeverTheStep() {
    assertEquals(
        "step 150/300  loss 0.1235  top1-X-acc 0.9731  0:05 left",
        line.text(150, 30, 0.12345, "top1-X-acc 0.9731", 60));
    assertEquals("step 150/300", line.text(150, 30, 0.12345, "top1-X-acc 0.9731", 12));
    for (int width = 12; width < 200; width++) {
      assertTrue(line.text(150, 30, 0.12345, "top1-X-acc 0.9731", width).length() <= width);
    }
  }

  @Test
  void hasNoBarAndNoTimeLeftWithoutAnEnd() {
    assertEquals("step 7  loss 1.0000  2.00 steps/s", new BarLine(5, 0).text(7, 2, 1, "", 80));
  }

  @Test
  void aHugeLossHasAnExponent() {
    assertEquals("step 1/300  loss 1.1381e+34", line.words(1, Double.NaN, 1.13814e34, "", 80));
  }

  @Test
  void saysNothingThatNobodyKnowsYet() {
    assertEquals("step 0/300", line.text(0, Double.NaN, Double.NaN, "", 20));
    assertEquals("step 1/300  loss 2.3000", line.text(1, Double.NaN, 2.3, "", 32));
  }

  @Test
  void aTerminalEndsWithTheLastStep() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ProgressView view = new ProgressLines(new PrintStream(bytes, true, UTF_8), 0, 4, 60)) {
      view.step(4, 0.5);
    }
    String text = bytes.toString(UTF_8);
    assertTrue(text.strip().endsWith("#] step 4/4  loss 0.5000"), text);
  }
}
