package dev.garrison.compare.batch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.garrison.results.console.ProgressDisplay;
import dev.garrison.runner.training.ProgressLines;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchProgressTest {
  private static final long SECOND = 1_000_000_000;
  private final AtomicLong clock = new AtomicLong(-5);
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  private BatchProgress progress(int total, int width) {
    return new BatchProgress(
        total, 0, true, new PrintStream(bytes, true, UTF_8), width, clock::get);
  }

  @Test
  void timeLeftIsThatOfTheRunsSoFarAndRunsDown() {
    BatchProgress progress = progress(4, 0);
    assertEquals("", progress.timeLeft());
    clock.addAndGet(10 * SECOND);
    progress.finished("a", "");
    assertEquals("1/4  0:30 left", progress.text(80));
    clock.addAndGet(4 * SECOND);
    assertEquals("0:26 left", progress.timeLeft());
    clock.addAndGet(100 * SECOND);
    assertEquals("0:00 left", progress.timeLeft());
  }

  @ParameterizedTest
  @CsvSource({"100, 1, 0, 4700", "100, 1, 6, 1100", "240, 21, 6, 240", "475, 47, 1, 5"})
  void runsUnderWayCountAsHalfDone(long spent, int done, int underWay, double left) {
    BatchProgress progress = progress(48, 0);
    IntStream.range(0, done + underWay).forEach(run -> progress.started(""));
    clock.addAndGet(spent * SECOND);
    IntStream.range(0, done).forEach(run -> progress.finished("", ""));
    assertEquals(ProgressLines.clock(left) + " left", progress.timeLeft());
  }

  @Test
  void theLineNamesWhatIsBeingDone() {
    BatchProgress progress = progress(4, 80);
    assertEquals("[..............................] 0/4", progress.text(80));
    progress.started("none, seed 1");
    progress.started("nan, seed 1");
    assertEquals("0/4  none, seed 1 +1", progress.text(25));
    clock.addAndGet(60 * SECOND);
    progress.finished("none, seed 1", "0.9000");
    progress.remark("worst 0.9000 none");
    assertEquals(
        "[#######.......................] 1/4  nan, seed 1  1:40 left  worst 0.9000 none",
        progress.text(90));
    assertEquals("1/4  nan, seed 1  1:40 left", progress.text(30));
    assertEquals("1/4", progress.text(3));
    for (int width = 3; width < 120; width++) {
      assertTrue(progress.text(width).length() <= width);
    }
  }

  @Test
  void linesSayWhatCameOut() {
    progress(2, 0).finished("none, seed 1", "0.7500  1.0 s");
    assertEquals("1/2  none, seed 1: 0.7500  1.0 s  0:00 left\n", bytes.toString(UTF_8));
  }

  @Test
  void theBarLeavesRoomForLinesAndEndsWithTheLastState() {
    BatchProgress progress = progress(2, 60);
    try (ProgressDisplay display = progress.display()) {
      display.start();
      progress.finished("a", "0.75");
      progress.println("warn: something");
      progress.finished("b", "diverged");
      progress.remark("worst 0.0000 nan");
    }
    String text = bytes.toString(UTF_8);
    assertTrue(text.contains("\rwarn: something" + " ".repeat(59 - 15) + "\n"), text);
    List<String> frames = Splitter.on('\r').splitToList(text);
    assertTrue(Iterables.getLast(frames).contains("] 2/2  0:00 left  worst 0.0000 nan"), text);
    frames.forEach(frame -> assertTrue(frame.stripTrailing().length() < 60, frame));
  }

  @Test
  void whatARunWritesBecomesLines() {
    List<String> lines = new ArrayList<>();
    try (PrintStream out = new PrintStream(new LineStream(lines::add), true, UTF_8)) {
      out.print("one\r\ntw");
      out.print("o é\n\nrest");
    }
    assertEquals(List.of("one", "two é", "", "rest"), lines);
  }
}
