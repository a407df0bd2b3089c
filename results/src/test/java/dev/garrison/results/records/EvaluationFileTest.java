package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableMap;
import dev.garrison.experiments.Evaluation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvaluationFileTest {
  @TempDir private Path folder;

  @Test
  void writesOneLinePerEvaluationAtOnce() throws IOException {
    Path file = folder.resolve("new/folder/eval");
    try (EvaluationFile evaluations = new EvaluationFile(file)) {
      evaluations.append(
          EvaluationLine.of(1700000000.25, 100, new Evaluation(0.125, OptionalDouble.of(0.9731))));
      assertEquals("1700000000.250\t100\ttop1-X-acc:0.9731\tloss:0.125\n", Files.readString(file));
      evaluations.append(
          EvaluationLine.of(1700000010, 200, new Evaluation(1e-9, OptionalDouble.empty())));
      assertEquals(
          """
          1700000000.250\t100\ttop1-X-acc:0.9731\tloss:0.125
          1700000010.000\t200\tloss:1.0E-9
          """,
          Files.readString(file));
    }
  }

  @Test
  void readsBackWhatItWrote() throws IOException {
    Path file = folder.resolve("eval");
    List<EvaluationLine> lines =
        List.of(
            new EvaluationLine(12.345, 1, ImmutableMap.of("top1-X-acc", 0.1, "loss", 2.302585093)),
            new EvaluationLine(13, 2, ImmutableMap.of("loss", Double.NaN)),
            new EvaluationLine(14, 3, ImmutableMap.of()));
    try (EvaluationFile evaluations = new EvaluationFile(file)) {
      for (EvaluationLine line : lines) {
        evaluations.append(line);
      }
    }
    assertEquals(lines, EvaluationFile.read(file));
  }

  @Test
  void appendsToWhatIsThereAfterTakingACutLineAway() throws IOException {
    Path file = folder.resolve("eval");
    Files.writeString(file, "1.000\t1\tloss:1.0\n2.000\t2\tlos");
    try (EvaluationFile evaluations = new EvaluationFile(file)) {
      evaluations.append(new EvaluationLine(3, 3, ImmutableMap.of("loss", 0.5)));
    }
    assertEquals("1.000\t1\tloss:1.0\n3.000\t3\tloss:0.5\n", Files.readString(file));
  }

  @Test
  void leavesOutACutLineAndLinesOfAnotherForm() throws IOException {
    Path file = folder.resolve("eval");
    Files.writeString(
        file,
        "1.0\t1\tloss:1.0\nhello\n2.0\ttwo\tloss:1\n2.0\t2\tloss\n3.0\t3\tloss:1\n4.0\t4\tloss:1");
    assertEquals(
        List.of(1L, 3L), EvaluationFile.read(file).stream().map(EvaluationLine::step).toList());
  }

  @Test
  void countsTheLaterLinesWhereARunWasResumed() throws IOException {
    Path file = folder.resolve("eval");
    try (EvaluationFile evaluations = new EvaluationFile(file)) {
      for (long step : new long[] {0, 10, 20, 30, 15, 25}) {
        evaluations.append(new EvaluationLine(1, step, ImmutableMap.of()));
      }
    }
    assertEquals(
        List.of(0L, 10L, 15L, 25L),
        EvaluationFile.read(file).stream().map(EvaluationLine::step).toList());
  }

  @Test
  void readsNothingFromNoFile() throws IOException {
    assertEquals(List.of(), EvaluationFile.read(folder.resolve("none")));
  }

  @Test
  void refusesANameThatWouldBreakTheLine() {
    assertEquals(
        "evaluation: a metric's name has no colons and control characters, got \"a:b\"",
        assertThrows(
                IllegalArgumentException.class,
                () -> new EvaluationLine(1, 1, ImmutableMap.of("a:b", 1.0)))
            .getMessage());
  }
}
