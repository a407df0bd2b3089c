package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunCurvesTest {
  @TempDir private Path folder;

  @Test
  void lossesOfTheSameParametersAreAtTheSameStep() throws IOException {
    Path metrics = folder.resolve("metrics.csv");
    try (MetricsFile file = new MetricsFile(metrics, 0)) {
      file.append(step(1, 2.5));
      file.append(step(2, 1.5));
    }
    Path evaluations =
        Files.writeString(folder.resolve("eval"), "1.000\t0\tloss:2.5\n2.000\t1\tloss:1.5\n");

    RunCurves curves = RunCurves.read(metrics, Optional.of(evaluations));

    assertEquals(List.of(new Point(0, 2.5), new Point(1, 1.5)), curves.training());
    assertEquals(curves.testLoss(), curves.training());
  }

  @Test
  void aRunDivergesAtTheStepThatItNames() throws IOException {
    Path metrics = folder.resolve("metrics.csv");
    try (MetricsFile file = new MetricsFile(metrics, 0)) {
      file.append(step(1, 2.5));
      file.append(step(2, Double.POSITIVE_INFINITY));
    }
    Path evaluations = Files.writeString(folder.resolve("eval"), "2.000\t1\tloss:Infinity\n");

    assertEquals(OptionalLong.of(2), RunCurves.read(metrics, Optional.of(evaluations)).diverged());
    assertEquals(
        OptionalLong.of(1),
        RunCurves.read(folder.resolve("none.csv"), Optional.of(evaluations)).diverged());
  }

  @Test
  void binsAreTheSameStretchesOfStepsForEveryRun() {
    List<Point> points = List.of(new Point(0, 1), new Point(2, 3), new Point(3, 7));

    assertEquals(List.of(new Point(1, 2), new Point(4, 7)), Curves.binned(points, 3));
    assertEquals(points, Curves.binned(points, 1));
  }

  private static StepMetrics step(long number, double loss) {
    ImmutableList<Integer> none = ImmutableList.of();
    return new StepMetrics(
        number, number, loss, 0.1f, 1, 1, 0, 0, 1, 1, 3, none, none, none, none, false, 0, 0,
        "c0ffee");
  }
}
